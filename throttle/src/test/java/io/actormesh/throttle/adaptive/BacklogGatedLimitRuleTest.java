package io.actormesh.throttle.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.Limiter.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogGatedLimitRuleTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final int LIMIT = 10;

  private final BacklogGatedLimitRule rule =
      new BacklogGatedLimitRule((limit, window) -> limit, true);

  @ParameterizedTest
  @CsvSource({"DROPPED, 5, true", "DROPPED, 59, true", "DROPPED, 60, false", "SUCCESS, 1, false"})
  void limitOutlastsAnEjectionOnlyAfterDroppedRequests(
      Outcome outcome, int idleSeconds, boolean kept) {
    assertThat(rule.next(LIMIT, window(outcome, LIMIT, 100 * MILLI))).isEqualTo(LIMIT);
    Window idle = new Window();
    idle.restart(0);
    idle.extendTo(idleSeconds * SECOND);

    assertThat(rule.next(LIMIT, idle)).isEqualTo(kept ? LIMIT : Double.MAX_VALUE);
  }

  @Test
  void lightTrafficRemovesTheLimitAfterDroppedRequests() {
    assertThat(rule.next(LIMIT, window(Outcome.DROPPED, LIMIT, 100 * MILLI))).isEqualTo(LIMIT);

    assertThat(rule.next(LIMIT, window(Outcome.SUCCESS, 2, SECOND))).isEqualTo(Double.MAX_VALUE);
  }

  private static Window window(Outcome outcome, int inFlight, long lengthNanos) {
    Window window = new Window();
    window.restart(0);
    window.add(outcome, 0, 10 * MILLI, inFlight, lengthNanos);
    return window;
  }
}
