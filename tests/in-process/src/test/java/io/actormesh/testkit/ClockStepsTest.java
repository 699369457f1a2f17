package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the steps of an advance against simulated tasks. */
class ClockStepsTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private final ApplicationClock clock = new ApplicationClock();

  /** A task that runs every hour, by a clock that is ahead of the application clock by a skew. */
  private final class HourlyTask implements Supplier<List<ScheduledTask>> {
    private final Duration skew;
    private Instant due;
    private int runs;

    HourlyTask(Duration skew) {
      this.skew = skew;
      this.due = now().plus(HOUR);
    }

    private Instant now() {
      return clock.instant().plus(skew);
    }

    @Override
    public List<ScheduledTask> get() {
      if (!due.isAfter(now())) {
        runs++;
        due = due.plus(HOUR);
      }
      return List.of(new ScheduledTask("the report", due, Duration.between(now(), due), 0, ""));
    }
  }

  private void advance(Duration duration, Supplier<List<ScheduledTask>> tasks) {
    new ClockSteps(clock, tasks, new ConditionWait(Duration.ZERO), () -> false).advance(duration);
  }

  @Test
  void taskRunsAtEachDueTimeEvenIfItsClockDiffers() {
    for (int seconds : List.of(-30, 0, 30)) {
      HourlyTask task = new HourlyTask(Duration.ofSeconds(seconds));
      advance(Duration.ofDays(1).plusSeconds(10), task);
      assertThat(task.runs).isEqualTo(24);
    }
  }

  @Test
  void clockNeverMovesBackward() {
    advance(HOUR, List::of);
    long offset = clock.offsetMillis();

    advance(Duration.ZERO, List::of);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> advance(HOUR.negated(), List::of))
        .withMessageContaining("PT-1H");

    assertThat(offset).isPositive();
    assertThat(clock.offsetMillis()).isEqualTo(offset);
  }

  @Test
  void stepsAreLimited() {
    HourlyTask task = new HourlyTask(Duration.ZERO);

    assertThatThrownBy(() -> advance(Duration.ofDays(365), task))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("1000 steps", "the report");
    assertThat(task.runs).isEqualTo(ClockSteps.MAX_STEPS);
  }

  @Test
  void clockDoesNotMoveWhileTaskIsRunning() {
    assertThatThrownBy(() -> advance(HOUR, () -> List.of(ScheduledTask.running("the import"))))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the import");
    assertThat(clock.offsetMillis()).isZero();
  }
}
