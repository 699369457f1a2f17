package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.balance.Adaptive;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.RoundRobin;
import io.actormesh.router.balance.SlowStartSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Simulates a cold server that joins three warm servers with a mean latency of 5 ms. The cold
 * server is initially 50 times slower and reaches full speed after 300 calls.
 */
class ColdServerTest {

  private static final SlowStartSettings NO_SLOW_START =
      new SlowStartSettings(Duration.ZERO, 1, 0.1);

  @Test
  void slowStartPreventsQueueingAtColdServerWithRoundRobin() {
    // The cold server can initially serve 16 calls per second, but round robin would send it 250.
    assertThat(firstMinute(RoundRobin.NAME, SlowStartSettings.DEFAULTS).p99Millis()).isLessThan(50);
    assertThat(firstMinute(RoundRobin.NAME, NO_SLOW_START).p99Millis()).isGreaterThan(1000);
  }

  @Test
  void defaultBalancerLeavesServerColdWithoutSlowStart() {
    MinuteStats withSlowStart = firstMinute(Adaptive.NAME, SlowStartSettings.DEFAULTS);
    // The expected share is 18.75%: an average of 12.5% during the 30-second ramp-up and 25%
    // afterward.
    assertThat(withSlowStart.share()).isBetween(15.0, 20.0);
    assertThat(withSlowStart.p99Millis()).isLessThan(30);
    assertThat(firstMinute(Adaptive.NAME, NO_SLOW_START).share()).isLessThan(1);
  }

  private record MinuteStats(double share, double p99Millis) {}

  private static MinuteStats firstMinute(String algorithm, SlowStartSettings slowStart) {
    BalanceSettings defaults = BalanceSettings.DEFAULTS.withAlgorithm(algorithm);
    BalanceSettings settings =
        new BalanceSettings(
            defaults.algorithm(),
            defaults.choices(),
            defaults.key(),
            defaults.hashBalanceFactor(),
            slowStart,
            defaults.locality(),
            BalanceSettings.DEFAULT_SUBSET_SIZE);
    VirtualMesh mesh = new VirtualMesh(settings, 1, 1, 1, 1);
    mesh.joinAt(3, 5 * SECOND).withColdStart(50, 300);
    mesh.addOpenLoopCallers(4, 1_000).time().runUntil(5 * SECOND);
    double[] shares = mesh.measureShares(60 * SECOND);
    return new MinuteStats(shares[3], mesh.latencies().quantileMillis(0.99));
  }
}
