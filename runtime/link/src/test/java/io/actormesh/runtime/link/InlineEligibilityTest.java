package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.InlineEligibility.MAX_QUEUE_NANOS;
import static io.actormesh.runtime.link.InlineEligibility.MAX_TASK_NANOS;
import static io.actormesh.runtime.link.InlineEligibility.PENALTY_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InlineEligibilityTest {

  private static final long SHORT_NANOS = 10_000;

  private final InlineEligibility source = new InlineEligibility();
  private long now;

  private void run(int tasks, long nanos) {
    for (int i = 0; i < tasks; i++) {
      source.recordRun(now, now + nanos);
      now += nanos;
    }
  }

  @Test
  void sourceQualifiesOnlyAfterManyShortTasks() {
    run(40, SHORT_NANOS);
    assertThat(source.permits(0)).isFalse();

    run(200, SHORT_NANOS);
    assertThat(source.permits(0)).isTrue();
  }

  @Test
  void tasksThatExceedTheBudgetAloneOrTogetherGoToThePool() {
    run(500, MAX_TASK_NANOS / 2);
    assertThat(source.permits(MAX_QUEUE_NANOS - MAX_TASK_NANOS)).isTrue();
    assertThat(source.permits(MAX_QUEUE_NANOS - MAX_TASK_NANOS / 4)).isFalse();

    run(100, 2 * MAX_TASK_NANOS);
    assertThat(source.permits(0)).isFalse();
  }

  @Test
  void onePreemptedTaskDoesNotDisqualifyItsSource() {
    run(500, SHORT_NANOS);
    run(1, 50_000_000);

    assertThat(source.permits(0)).isTrue();
  }

  @Test
  void penaltyLastsUntilASecondAfterTheStalledTaskHasEnded() {
    run(500, SHORT_NANOS);
    source.onStallStarted();
    now += 10 * PENALTY_NANOS;
    run(1, SHORT_NANOS);
    assertThat(source.permits(0)).isFalse();

    source.onStallEnded(now);
    run(1, SHORT_NANOS);
    assertThat(source.permits(0)).isFalse();

    now += PENALTY_NANOS;
    run(1, SHORT_NANOS);
    assertThat(source.permits(0)).isTrue();
  }
}
