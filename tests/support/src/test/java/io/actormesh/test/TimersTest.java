package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.time.Timers.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Tests the default methods of {@link Timers}. Their module cannot depend on the virtual time. */
class TimersTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final CompletableFuture<String> future = new CompletableFuture<>();
  private final List<Long> runs = new ArrayList<>();

  @Test
  void orTimeoutFailsTheFutureAtTheTimeout() {
    assertThat(time.orTimeout(future, SECOND)).isSameAs(future);

    time.advance(SECOND.minusNanos(1));
    assertThat(future).isNotDone();
    time.advance(Duration.ofNanos(1));

    assertThatThrownBy(future::join).hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void completeOnTimeoutCompletesTheFutureAtTheTimeout() {
    assertThat(time.completeOnTimeout(future, "late", SECOND)).isSameAs(future);

    time.advance(SECOND.minusNanos(1));
    assertThat(future).isNotDone();
    time.advance(Duration.ofNanos(1));

    assertThat(future).isCompletedWithValue("late");
  }

  @Test
  void completedFutureLeavesNoTimer() {
    CompletableFuture<String> failing = time.orTimeout(new CompletableFuture<>(), SECOND);
    var unused = time.completeOnTimeout(future, "late", SECOND);
    assertThat(time.pendingTimers()).isEqualTo(2);

    future.complete("in time");
    failing.completeExceptionally(new IllegalStateException());

    assertThat(time.orTimeout(future, SECOND)).isCompletedWithValue("in time");
    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void fixedDelayStartsAtTheEndOfEachRun() {
    Timer timer =
        time.scheduleWithFixedDelay(
            Duration.ofMillis(100),
            SECOND,
            () -> {
              runs.add(time.nowMillis());
              time.advance(Duration.ofMillis(10));
            });

    time.advance(Duration.ofSeconds(3));
    timer.cancel();

    assertThat(runs).containsExactly(100L, 1_110L, 2_120L);
    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void repeatedTaskCanCancelItself() {
    List<Timer> timer = new ArrayList<>();
    timer.add(time.scheduleWithFixedDelay(SECOND, SECOND, () -> timer.get(0).cancel()));

    time.runNext();

    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void repeatedTaskEndsWithAnException() {
    time.scheduleWithFixedDelay(
        SECOND,
        SECOND,
        () -> {
          throw new IllegalStateException("broken");
        });

    assertThatThrownBy(time::runNext).hasMessage("broken");
    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void repeatedTaskNeedsAPositiveDelay() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> time.scheduleWithFixedDelay(SECOND, Duration.ZERO, () -> {}));
  }

  @Test
  void delayedExecutorPassesTheTaskOnAfterTheDelay() {
    time.delayedExecutor(SECOND, task -> runs.add(time.nowMillis())).execute(() -> {});

    time.advance(Duration.ofSeconds(5));

    assertThat(runs).containsExactly(1_000L);
  }
}
