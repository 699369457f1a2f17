package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.admin.FiguresMessage.Ask;
import io.actormesh.runtime.admin.FiguresMessage.Part;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class FiguresMessageTest {

  private static final PeerNode PEER = new PeerNode("n2", "host:1", true);
  private static final NodeStats LOCAL_STATS =
      new NodeStats("n1", List.of(), List.of(), List.of(), List.of());

  private final CompletableFuture<MeshStats> result = new CompletableFuture<>();
  private final StatsQuery query = new StatsQuery(LOCAL_STATS, List.of(PEER), result);

  @Property(tries = 60, seed = "1")
  void splitStatsAreReassembled(@ForAll @IntRange(max = 400) int links) {
    NodeStats original = stats(links);
    CompletableFuture<MeshStats> joined = new CompletableFuture<>();
    StatsQuery reassembly = new StatsQuery(LOCAL_STATS, List.of(PEER), joined);
    for (Part part : Part.split(ask(), original)) {
      assertThat(reassembly.isComplete()).isFalse();
      assertThat(part.figures().links()).hasSizeLessThanOrEqualTo(64);
      reassembly.add(part);
    }
    assertThat(reassembly.isComplete()).isTrue();
    reassembly.finish();
    assertThat(joined.getNow(null).nodes()).containsExactly(LOCAL_STATS, original);
  }

  @Test
  void nodeIsMissingIfOnePartIsLost() {
    List<Part> parts = Part.split(ask(), stats(200));
    query.add(parts.get(0));
    query.add(parts.get(2));
    query.add(parts.get(3));
    assertThat(query.isComplete()).isFalse();
    query.finish();
    assertThat(result.getNow(null).missing()).containsExactly("n2");
    assertThat(result.getNow(null).nodes()).containsExactly(LOCAL_STATS);
  }

  @Test
  void responseFromUnqueriedNodeIsIgnored() {
    Ask other = new Ask(1, "host:2", TestInbox.<TelemetryCollector.Command>create().getRef());
    Part.split(other, stats(1)).forEach(query::add);
    assertThat(query.isComplete()).isFalse();
  }

  private static Ask ask() {
    return new Ask(1, "host:1", TestInbox.<TelemetryCollector.Command>create().getRef());
  }

  private static NodeStats stats(int links) {
    List<LinkReport> reports =
        IntStream.range(0, links).mapToObj(i -> new LinkReport("n" + i, "UP", i, 0)).toList();
    return new NodeStats(
        "n2",
        List.of(),
        List.of(),
        reports,
        List.of(new HealthWarning("front-door", "The certificate expires soon.")));
  }
}
