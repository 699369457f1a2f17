package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests which tasks {@link TicklessScheduler} aligns with the {@link TimerGrid}. */
class AlignedTimersTest {

  private static final String CONTROL = "pekko.actor.internal-dispatcher";
  private static final Duration DELAY = Duration.ofMinutes(10);
  private static final long TICKS_PER_STEP = 25;

  private static final ActorSystem SYSTEM =
      ActorSystem.create(
          "aligned",
          ConfigFactory.parseString(
              """
              pekko.scheduler.implementation = io.actormesh.runtime.time.TicklessScheduler
              %s.executor = "io.actormesh.runtime.time.ControlExecutor$ForkJoin"
              """
                  .formatted(CONTROL)));

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
    assertThat(SYSTEM.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(30));
  }

  /** Returns the offsets from the grid of tasks that are scheduled at different times. */
  private static Set<Long> offsets(boolean repeating, String dispatcherId) {
    var dispatcher = SYSTEM.dispatchers().lookup(dispatcherId);
    Set<Long> offsets = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      Cancellable timer =
          repeating
              ? SYSTEM.scheduler().scheduleWithFixedDelay(DELAY, DELAY, () -> {}, dispatcher)
              : SYSTEM.scheduler().scheduleOnce(DELAY, () -> {}, dispatcher);
      // Pekko keeps the next run of a repeating task in an atomic reference.
      Object task = timer instanceof AtomicReference<?> next ? next.get() : timer;
      assertThat(task)
          .isInstanceOfSatisfying(
              ScheduledTask.class, due -> offsets.add(due.dueTick % TICKS_PER_STEP));
      timer.cancel();
      LockSupport.parkNanos(11_000_000);
    }
    return offsets;
  }

  @Test
  void repeatingTasksOfTheControlPlaneAreAligned() {
    assertThat(offsets(true, CONTROL)).containsOnly(0L);
  }

  @Test
  void timeoutsOfTheControlPlaneKeepTheirDelay() {
    assertThat(offsets(false, CONTROL)).hasSizeGreaterThan(1);
  }

  @Test
  void repeatingTasksOfTheApplicationKeepTheirDelay() {
    assertThat(offsets(true, "pekko.actor.default-dispatcher")).hasSizeGreaterThan(1);
  }
}
