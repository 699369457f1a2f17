package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class ActorsByPartitionTest {

  private final CallsByKey<KeyActor<String>, Delivery<String>> calls =
      new CallsByKey<>(KeyActor::checkFinished);
  private final ActorsByPartition<String> actors =
      new ActorsByPartition<>(actor -> actor.stopping = true);
  private final CompletableFuture<Done> done = new CompletableFuture<>();

  private static long at(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private KeyActor<String> actorLastUsedAt(int partition, long seconds) {
    KeyActor<String> actor = new KeyActor<>("key", partition, calls, at(seconds));
    actors.add(actor);
    return actor;
  }

  @Test
  void stopUnusedStopsOnlyIdleActorsOfPartition() {
    KeyActor<String> unused = actorLastUsedAt(1, 0);
    KeyActor<String> inUse = actorLastUsedAt(1, 10);
    KeyActor<String> inOtherPartition = actorLastUsedAt(2, 0);

    actors.stopUnused(1, at(10), done);

    assertThat(unused.stopping).isTrue();
    assertThat(inUse.stopping).isFalse();
    assertThat(inOtherPartition.stopping).isFalse();
    assertThat(actors.pollPending(at(10))).isTrue();
    assertThat(done).isNotDone();
    actors.remove(unused);
    assertThat(actors.pollPending(at(10))).isFalse();
    assertThat(done).isDone();
  }

  @Test
  void stuckActorBlocksStopAllButNotStopUnused() {
    KeyActor<String> stuck = actorLastUsedAt(1, 0);
    actors.stopUnused(1, at(10), done);
    assertThat(actors.pollPending(at(12))).isFalse();
    assertThat(done).isDone();

    CompletableFuture<Done> released = new CompletableFuture<>();
    actors.stopAll(1, at(20), released);

    assertThat(actors.pollPending(at(3600))).isTrue();
    assertThat(released).isNotDone();
    actors.remove(stuck);
    assertThat(actors.pollPending(at(3600))).isFalse();
    assertThat(released).isDone();
  }

  @Test
  void pendingStopsCompleteWhenAllActorsTerminate() {
    var unused = actorLastUsedAt(1, 0);
    actors.stopAll(1, at(20), done);

    actors.onAllTerminated();

    assertThat(done).isDone();
  }
}
