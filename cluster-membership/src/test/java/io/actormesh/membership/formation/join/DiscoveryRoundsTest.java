package io.actormesh.membership.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DiscoveryRoundsTest {

  private static final HostPort CONTACT = new HostPort("10.0.0.1", 7627);

  private final VirtualTime time = new VirtualTime();
  private final long start = time.nowMillis();
  private final List<Long> lookupSeconds = new ArrayList<>();
  private final List<CompletableFuture<ContactReply>> queries = new ArrayList<>();
  private boolean sourceIsDown;
  private boolean joined;

  private final DiscoveryRounds rounds =
      new DiscoveryRounds(
          this::lookUp,
          this::query,
          new DiscoveredCandidates(1, Duration.ZERO, Duration.ZERO),
          time,
          Duration.ofSeconds(5),
          () -> joined);

  @Test
  void failingSourceIsQueriedWithACappedBackoffUntilTheNodeHasJoined() {
    sourceIsDown = true;
    rounds.start();
    time.advance(Duration.ofSeconds(13));
    sourceIsDown = false;
    time.advance(Duration.ofSeconds(5));
    joined = true;
    time.advance(Duration.ofMinutes(1));

    assertThat(lookupSeconds).containsExactly(0L, 1L, 3L, 7L, 12L, 17L, 18L);
  }

  @Test
  void silentContactPointHasOneQueryInFlight() {
    rounds.start();
    time.advance(Duration.ofSeconds(2));
    assertThat(queries).hasSize(1);

    queries.get(0).completeExceptionally(new IllegalStateException("timeout"));
    time.advance(Duration.ofSeconds(1));

    assertThat(queries).hasSize(2);
  }

  private CompletionStage<List<HostPort>> lookUp() {
    lookupSeconds.add((time.nowMillis() - start) / 1_000);
    if (sourceIsDown) {
      throw new IllegalStateException("The source is down");
    }
    return CompletableFuture.completedStage(List.of(CONTACT));
  }

  private CompletionStage<ContactReply> query(HostPort contact) {
    CompletableFuture<ContactReply> reply = new CompletableFuture<>();
    queries.add(reply);
    return reply;
  }
}
