package io.actormesh.runtime.workflow;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.RetryLater;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {

  private final Exception down = new IOException("down");
  private static final List<Duration> DELAYS = List.of(ofSeconds(5), ofHours(2));

  @Test
  void eachFailureUsesOneDelay() {
    assertThat(new RetrySchedule(DELAYS, 0).delayAfter(down, ZERO)).contains(ofSeconds(5));
    assertThat(new RetrySchedule(DELAYS, 1).delayAfter(down, ZERO)).contains(ofHours(2));
    assertThat(new RetrySchedule(DELAYS, 2).delayAfter(down, ZERO)).isEmpty();
    assertThat(new RetrySchedule(DELAYS, 7).delayAfter(new RetryLater(ofDays(1)), ZERO)).isEmpty();
  }

  @Test
  void actionReplacesTheDelayAndATargetOnlyLengthensIt() {
    RetrySchedule schedule = new RetrySchedule(DELAYS, 1);

    assertThat(schedule.delayAfter(new RetryLater(ofSeconds(1)), ZERO)).contains(ofSeconds(1));
    assertThat(schedule.delayAfter(down, ofSeconds(1))).contains(ofHours(2));
    assertThat(schedule.delayAfter(down, ofHours(3))).contains(ofHours(3));
  }

  @Test
  void requestedDelayIsBounded() {
    RetrySchedule schedule = new RetrySchedule(null, 0);

    assertThat(schedule.delayAfter(new RetryLater(ofSeconds(-5)), ZERO)).contains(ofMillis(100));
    assertThat(schedule.delayAfter(new RetryLater(ofSeconds(Long.MAX_VALUE)), ZERO))
        .contains(ofDays(36_500));
  }

  @Test
  void taskWithoutAScheduleStoresOnlyALimitedNumberOfRequestedDelays() {
    RetryLater later = new RetryLater(ofSeconds(1));

    assertThat(new RetrySchedule(null, 0).stores(down, ofSeconds(60))).isFalse();
    assertThat(new RetrySchedule(null, 0).stores(down, ofSeconds(61))).isTrue();
    assertThat(new RetrySchedule(null, 999).stores(later, ZERO)).isTrue();
    assertThat(new RetrySchedule(null, 1_000).stores(later, ofHours(1))).isFalse();
  }

  @Test
  void errorForCallersHasNoClassNameAndNoAdvice() {
    String message = "The service responded with HTTP status 503. Run 'meshctl check'.";

    assertThat(StepResults.errorOf(new ExecutionException(down))).isEqualTo("down");
    assertThat(StepResults.errorOf(new IOException("api.example.com\0\udc00is down")))
        .isEqualTo("api.example.com  is down");
    assertThat(
            StepResults.errorOf(
                MeshFailure.of(FailureDetail.of(FailureCode.OVERLOADED, "mail", "", message))))
        .isEqualTo("MESH-OVERLOADED: HTTP status 503");
    assertThat(
            List.of(
                new IOException(),
                new NoClassDefFoundError("a/b/C"),
                new ClassCastException("class java.lang.String cannot be cast")))
        .allMatch(it -> StepResults.errorOf(it).endsWith("an internal error"));
  }
}
