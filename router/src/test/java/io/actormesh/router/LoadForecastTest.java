package io.actormesh.router;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each test runs with a positive and a negative clock, because nanoTime has an arbitrary origin.
 */
class LoadForecastTest {

  private static final long MILLI = 1_000_000;
  private static final double MEAN_LATENCY = 10.0 * MILLI;
  private static final double SERVICE_CALLS = 8;

  private final LoadForecast forecast = new LoadForecast();

  @ParameterizedTest
  @ValueSource(longs = {5_000 * MILLI, -5_000 * MILLI})
  void missingOrStaleReportPredictsServiceAverage(long now) {
    assertThat(otherCalls(now)).isEqualTo(SERVICE_CALLS);
    assertThat(forecast.slowdown(now)).isEqualTo(1);

    forecast.recordOtherCalls(2, now);
    assertThat(otherCalls(now - MILLI)).isEqualTo(2);
    assertThat(otherCalls(now + 200 * MILLI)).isCloseTo(SERVICE_CALLS, within(0.1));
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000 * MILLI, -5_000 * MILLI})
  void longQueueIsRememberedForSeveralLatencies(long now) {
    forecast.recordOtherCalls(200, now);
    assertThat(otherCalls(now + 50 * MILLI)).isGreaterThan(100);
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000 * MILLI, -5_000 * MILLI})
  void slowdownNeedsSeveralSlowRepliesAndFadesOut(long now) {
    forecast.recordReply(0, 1000, MEAN_LATENCY, now);
    assertThat(forecast.slowdown(now)).isLessThan(1.3);

    for (int i = 0; i < 50; i++) {
      forecast.recordReply(0, 2, MEAN_LATENCY, now);
    }
    assertThat(forecast.slowdown(now)).isCloseTo(2, within(0.1));
    assertThat(forecast.slowdown(now + 2_100 * MILLI)).isEqualTo(1);
  }

  private double otherCalls(long nowNanos) {
    return forecast.otherCalls(SERVICE_CALLS, MEAN_LATENCY, nowNanos);
  }
}
