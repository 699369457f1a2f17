package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActorSystemTimersTest {

  private static final Duration SHORT = Duration.ofMillis(20);
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "timers");
  private final Timers timers = Timers.of(system);

  @AfterEach
  void terminate() {
    system.terminate();
    assertThat(system.getWhenTerminated()).succeedsWithin(WAIT);
  }

  @Test
  void taskRunsOnTheInternalDispatcher() {
    CompletableFuture<String> thread = new CompletableFuture<>();

    timers.schedule(SHORT, () -> thread.complete(Thread.currentThread().getName()));

    assertThat(thread).succeedsWithin(WAIT).asString().contains("internal-dispatcher");
  }

  @Test
  void canceledTaskDoesNotRun() {
    AtomicBoolean ran = new AtomicBoolean();
    CompletableFuture<String> later = new CompletableFuture<>();
    Duration delay = Duration.ofMillis(500);

    timers.schedule(delay, () -> ran.set(true)).cancel();
    Timers.system().schedule(delay, () -> ran.set(true)).cancel();
    timers.schedule(delay.plus(SHORT), () -> later.complete("ran"));

    assertThat(later).succeedsWithin(WAIT);
    assertThat(ran).isFalse();
  }

  @Test
  void timeoutsOutliveTheActorSystemButScheduledTasksDoNot() {
    terminate();
    AtomicBoolean ran = new AtomicBoolean();

    timers.schedule(Duration.ofMillis(1), () -> ran.set(true));

    assertThat(timers.completeOnTimeout(new CompletableFuture<String>(), "late", SHORT))
        .succeedsWithin(WAIT)
        .isEqualTo("late");
    assertThat(timers.orTimeout(new CompletableFuture<String>(), SHORT).handle((value, e) -> e))
        .succeedsWithin(WAIT)
        .isInstanceOf(TimeoutException.class);
    assertThat(CompletableFuture.runAsync(() -> {}, timers.delayedExecutor(SHORT, Runnable::run)))
        .succeedsWithin(WAIT);
    assertThat(ran).isFalse();
  }
}
