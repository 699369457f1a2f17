package io.actormesh.router.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.Endpoint;
import io.actormesh.router.balance.TestEndpoints;
import io.actormesh.router.resilience.Hedger.Verdict;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HedgerTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;

  private final RetryBudget budget = new RetryBudget(0);
  private final Hedger hedger = new Hedger(budget, 0);
  private final Endpoint idle = TestEndpoints.endpoint(0, "", 1);
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void thereIsNoDelayUntilEnoughLatenciesAreRecorded() {
    record(99, 10 * MILLI);
    assertThat(hedger.delayNanos(95)).isEqualTo(Hedger.NO_DELAY);
    record(1, 10 * MILLI);
    assertThat(hedger.delayNanos(95)).isBetween(10 * MILLI, 10_400_000L);
  }

  @Test
  void delayIsTheRequestedPercentile() {
    for (int i = 0; i < 20_000; i++) {
      hedger.recordLatency(random.nextLong(100 * MILLI), 95);
    }
    assertThat(hedger.delayNanos(95)).isBetween(93 * MILLI, 99 * MILLI);
    assertThat(hedger.delayNanos(50)).isBetween(46 * MILLI, 55 * MILLI);
  }

  @Test
  void delayFollowsTheLatencyInBothDirections() {
    record(5000, 10 * MILLI);
    record(150, 200 * MILLI);
    assertThat(hedger.delayNanos(95)).isGreaterThan(200 * MILLI);
    record(3000, 10 * MILLI);
    assertThat(hedger.delayNanos(95)).isLessThan(11 * MILLI);
  }

  @Test
  void delayIsBoundedForExtremeLatencies() {
    record(100, -5);
    assertThat(hedger.delayNanos(95)).isEqualTo(MILLI);
    record(100, Long.MAX_VALUE);
    assertThat(Hedger.nextDelayNanos(hedger.delayNanos(95), 1000)).isPositive();
  }

  @Test
  void hedgesLeaveHalfOfTheBudgetToRetries() {
    for (int i = 0; i < 50; i++) {
      assertThat(decide(idle, 0)).isEqualTo(Verdict.SEND);
    }
    assertThat(decide(idle, 0)).isEqualTo(Verdict.BUDGET);
    assertThat(budget.available(BudgetSettings.DEFAULTS, 0)).isEqualTo(50);
    assertThat(budget.retries() + budget.refusals()).isZero();
  }

  @Test
  void overloadPausesHedgingForOneSecond() {
    hedger.recordOverload(0);
    assertThat(decide(idle, SECOND - 1)).isEqualTo(Verdict.OVERLOAD);
    assertThat(decide(idle, SECOND)).isEqualTo(Verdict.SEND);
  }

  @Test
  void idleEndpointOfASaturatedServiceReceivesNoHedge() {
    Endpoint saturated = TestEndpoints.endpoint(1, "", 1);
    saturated.load().busy(0, 1000, 0);
    for (int i = 0; i < 100; i++) {
      assertThat(decide(saturated, 0)).isEqualTo(Verdict.OVERLOAD);
    }

    assertThat(decide(idle, 0)).isEqualTo(Verdict.OVERLOAD);
    assertThat(decide(idle, 0)).isEqualTo(Verdict.SEND);
  }

  @Test
  void skippedHedgesUseNoBudget() {
    record(100, 10 * MILLI);
    Endpoint saturated = TestEndpoints.endpoint(1, "", 1);
    saturated.load().busy(0, 950, 0);

    assertThat(decide(saturated, 0)).isEqualTo(Verdict.OVERLOAD);
    assertThat(decide(null, 0)).isEqualTo(Verdict.NO_ENDPOINT);
    assertThat(hedger.decide(idle, 5 * MILLI, BudgetSettings.DEFAULTS, 0))
        .isEqualTo(Verdict.DEADLINE);
    assertThat(budget.available(BudgetSettings.DEFAULTS, 0)).isEqualTo(100);
  }

  private Verdict decide(@Nullable Endpoint candidate, long nowNanos) {
    return hedger.decide(candidate, SECOND, BudgetSettings.DEFAULTS, nowNanos);
  }

  private void record(int count, long latencyNanos) {
    for (int i = 0; i < count; i++) {
      hedger.recordLatency(latencyNanos, 95);
    }
  }
}
