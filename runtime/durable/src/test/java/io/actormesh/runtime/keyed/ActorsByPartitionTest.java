package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class ActorsByPartitionTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final List<Set<String>> retained = new ArrayList<>();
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
    actors.stopAll(1, at(12), TIMEOUT, retained::add, released);

    assertThat(actors.pollPending(at(19))).isTrue();
    assertThat(actors.pollPending(at(3600))).as("polls after the timeout").isFalse();
    assertThat(actors.hasPending()).isTrue();
    assertThat(released).isNotDone();
    actors.remove(stuck);
    assertThat(actors.pollPending(at(3600))).isFalse();
    assertThat(released).isDone();
  }

  @Test
  void keysThatHaveNotStoppedAfter300MillisecondsAreReportedAfterEachChange() {
    List<KeyActor<String>> running =
        Stream.of("fast", "slow", "stuck").map(key -> new KeyActor<>(key, 1, calls, 0)).toList();
    running.forEach(actors::add);
    actors.stopAll(1, 0, TIMEOUT, retained::add, done);

    actors.pollPending(Duration.ofMillis(299).toNanos());
    actors.remove(running.get(0));
    actors.pollPending(Duration.ofMillis(300).toNanos());
    actors.pollPending(at(1));
    actors.remove(running.get(1));
    actors.pollPending(at(2));

    assertThat(retained).containsExactly(Set.of("slow", "stuck"), Set.of("stuck"));
    assertThat(done).isNotDone();
  }

  @Test
  void canceledStopAllSparesLaterActors() {
    actors.stopAll(1, 0, TIMEOUT, retained::add, done);
    done.cancel(false);
    KeyActor<String> later = actorLastUsedAt(1, 0);

    assertThat(actors.pollPending(at(60))).isFalse();

    assertThat(later.stopping).isFalse();
    assertThat(actors.hasPending()).isFalse();
  }

  @Test
  void pendingStopsCompleteWhenAllActorsTerminate() {
    var unused = actorLastUsedAt(1, 0);
    actors.stopAll(1, 0, TIMEOUT, retained::add, done);

    actors.onAllTerminated();

    assertThat(done).isDone();
  }
}
