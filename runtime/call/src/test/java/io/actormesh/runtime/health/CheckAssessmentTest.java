package io.actormesh.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.policy.ServicePolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CheckAssessmentTest {

  private static final ServicePolicy.Health POLICY =
      new ServicePolicy.Health(Duration.ofSeconds(5), Duration.ofSeconds(1), 3, 2);
  private static final HealthResult OK = HealthResult.ok();
  private static final HealthResult FAILED = HealthResult.failed("disk full");

  @Test
  void firstResultTakesEffectImmediately() {
    assertThat(CheckAssessment.INITIAL.healthy()).isFalse();
    assertThat(assess(OK).healthy()).isTrue();
    assertThat(assess(FAILED))
        .extracting(CheckAssessment::healthy, CheckAssessment::reason)
        .containsExactly(false, "disk full");
  }

  @Test
  void laterTransitionsRequireConsecutiveResults() {
    assertThat(assess(OK, FAILED, FAILED).healthy()).isTrue();
    assertThat(assess(OK, FAILED, FAILED).isTransitioning()).isTrue();
    assertThat(assess(OK, FAILED, FAILED, OK, FAILED, FAILED).healthy()).isTrue();
    assertThat(assess(OK, FAILED, FAILED, FAILED).healthy()).isFalse();
    assertThat(assess(FAILED, OK, FAILED, OK).healthy()).isFalse();
    assertThat(assess(FAILED, OK, OK).healthy()).isTrue();
  }

  @Test
  void keepsReasonOfTransition() {
    CheckAssessment unhealthy = assess(FAILED, HealthResult.failed("disk full since 3 s"));
    assertThat(unhealthy).isEqualTo(assess(FAILED));
  }

  @Test
  void messageIsTruncatedToOneLine() {
    assertThat(HealthResult.failed(" no\n  answer ").message()).isEqualTo("no answer");
    assertThat(HealthResult.failed("x".repeat(300)).message()).hasSize(200).endsWith("…");
  }

  private static CheckAssessment assess(HealthResult... results) {
    CheckAssessment assessment = CheckAssessment.INITIAL;
    for (HealthResult result : results) {
      assessment = assessment.after(result, POLICY);
    }
    return assessment;
  }
}
