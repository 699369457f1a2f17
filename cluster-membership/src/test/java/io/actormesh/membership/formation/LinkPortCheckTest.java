package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinkPortCheckTest {

  private static final Duration ROUNDS = Duration.ofSeconds(30);

  private final VirtualTime time = new VirtualTime();
  private final Set<String> blocked = new HashSet<>();
  private boolean silent;
  private boolean reachesOthers = true;
  private final LinkPortCheck check =
      new LinkPortCheck(
          "self:7356",
          () -> Stream.of("a", "b").map(LinkPortCheckTest::member).toList(),
          this::probe,
          link -> CompletableFuture.completedFuture(reachesOthers),
          time);

  private static NodeDescriptor member(String name) {
    return new NodeDescriptor(new NodeId(name, 1), name, "", "", Map.of(), name, 7356, 0, 0);
  }

  private CompletionStage<ProbeResult> probe(String node) {
    return silent
        ? new CompletableFuture<>()
        : CompletableFuture.completedFuture(
            new ProbeResult(
                NodeStatus.MEMBER,
                node,
                KnownMesh.NONE,
                false,
                List.of(),
                List.of(),
                "",
                null,
                null,
                blocked.contains(node)));
  }

  @Test
  void portIsClosedOnlyWhileNoMemberReachesIt() {
    blocked.add("a");
    time.advance(ROUNDS);
    assertThat(check.fault()).isEmpty();

    blocked.add("b");
    time.advance(ROUNDS);
    assertThat(check.fault().orElseThrow().oneSided()).isTrue();
    assertThat(check.fault().orElseThrow().message())
        .contains("[a, b]", "self:7356", "MESH_LINK_PORT");

    blocked.remove("a");
    time.advance(ROUNDS);
    assertThat(check.fault()).isEmpty();
  }

  @Test
  void nodeKeepsItsPartitionsIfTheOtherPortsAreClosedToo() {
    blocked.addAll(List.of("a", "b"));
    reachesOthers = false;
    time.advance(ROUNDS);

    assertThat(check.fault().orElseThrow().oneSided()).isFalse();
  }

  @Test
  void silenceIsNoEvidenceAndDoesNotEndTheCheck() {
    blocked.addAll(List.of("a", "b"));
    silent = true;
    time.advance(ROUNDS);
    assertThat(check.fault()).isEmpty();

    silent = false;
    time.advance(ROUNDS);
    assertThat(check.fault()).isPresent();
  }
}
