package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class VirtualTimeTest {

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final List<String> runs = new ArrayList<>();

  @Test
  void timersRunAtTheirDeadlinesAndTiesInTheOrderOfScheduling() {
    time.schedule(Duration.ofMillis(20), task("a"));
    time.after(20_000_000, task("b"));
    time.schedule(Duration.ofMillis(20), task("c"));
    time.schedule(Duration.ofMillis(10), task("d"));
    time.schedule(Duration.ofMillis(21), task("e"));

    time.advance(Duration.ofMillis(20));

    assertThat(runs).containsExactly("d@10", "a@20", "b@20", "c@20");
    assertThat(time.pendingTimers()).isOne();
  }

  @Test
  void timerThatATaskAddsRunsInTheSameAdvance() {
    time.schedule(Duration.ofMillis(10), () -> time.schedule(Duration.ofMillis(5), task("nested")));

    time.advance(Duration.ofMillis(30));

    assertThat(runs).containsExactly("nested@15");
    assertThat(time.nowMillis()).isEqualTo(30);
  }

  @Test
  void taskWithoutDelayWaitsForTheNextAdvance() {
    time.schedule(Duration.ZERO, task("zero"));
    time.schedule(Duration.ofMillis(-1), task("negative"));
    assertThat(runs).isEmpty();

    time.advance(Duration.ZERO);

    assertThat(runs).containsExactly("zero@0", "negative@0");
  }

  @Test
  void runNextRunsOneTimerAndSkipsCanceledOnes() {
    time.schedule(Duration.ofMillis(5), task("canceled")).cancel();
    time.schedule(Duration.ofMillis(10), task("a"));
    time.schedule(Duration.ofMillis(10), task("b"));

    time.runNext();
    assertThat(runs).containsExactly("a@10");

    time.runNext();
    assertThatIllegalStateException().isThrownBy(time::runNext);
  }

  @Test
  void timersKeepTheirOrderWhenTheClockOverflows() {
    VirtualTime late = VirtualTime.startingAt(Long.MAX_VALUE - 10);
    late.after(20, () -> runs.add("second"));
    late.after(5, () -> runs.add("first"));

    late.advance(Duration.ofNanos(20));

    assertThat(runs).containsExactly("first", "second");
  }

  @Test
  void clockDoesNotMoveBack() {
    assertThatIllegalArgumentException().isThrownBy(() -> time.advanceTo(-1));
  }

  @Test
  void otherThreadsScheduleWhileTheClockAdvances() {
    AtomicInteger count = new AtomicInteger();
    CompletableFuture<Void> scheduled =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 10_000; i++) {
                time.schedule(Duration.ofNanos(i % 3), count::incrementAndGet);
              }
            });
    while (!scheduled.isDone()) {
      time.advance(Duration.ofNanos(1));
    }

    time.advance(Duration.ofNanos(2));

    assertThat(count).hasValue(10_000);
  }

  private Runnable task(String name) {
    return () -> runs.add(name + "@" + time.nowMillis());
  }
}
