package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.RoundRobin;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates the balancer with default settings in virtual time and compares it with round robin.
 */
class DefaultBalancerTest {

  private static final BalanceSettings ROUND_ROBIN =
      BalanceSettings.DEFAULTS.withAlgorithm(RoundRobin.NAME);

  static Stream<Consumer<VirtualMesh>> traffic() {
    return Stream.of(
        mesh -> mesh.addClosedLoopCallers(1, 1),
        mesh -> mesh.addClosedLoopCallers(1, 8),
        mesh -> mesh.addOpenLoopCallers(1, 300),
        mesh -> mesh.addOpenLoopCallers(10, 300));
  }

  @ParameterizedTest
  @MethodSource("traffic")
  void slowAndFastFailingServersLoseTheirSharesWithinTwoSeconds(Consumer<VirtualMesh> traffic) {
    double[] shares = sharesWithSlowAndFailingServer(BalanceSettings.DEFAULTS, traffic);
    assertThat(shares[1]).isLessThan(5);
    assertThat(shares[2]).isLessThan(2);
    assertThat(Arrays.stream(sharesWithSlowAndFailingServer(ROUND_ROBIN, traffic)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(30.0, 36.0));
  }

  private static double[] sharesWithSlowAndFailingServer(
      BalanceSettings settings, Consumer<VirtualMesh> traffic) {
    VirtualMesh mesh = new VirtualMesh(settings, 1, 1, 1);
    mesh.server(1).withMeanLatency(50 * MILLI);
    mesh.server(2).withFailureRate(1);
    traffic.accept(mesh);
    mesh.time().runUntil(2 * SECOND);
    return mesh.measureShares(10 * SECOND);
  }

  @Test
  void oneSlowServerOfTenBarelyAffectsP99Latency() {
    VirtualMesh mesh = equalServers(10);
    mesh.server(1).withMeanLatency(50 * MILLI);
    mesh.addOpenLoopCallers(10, 4_000).time().runUntil(2 * SECOND);
    mesh.measureShares(10 * SECOND);
    // The other servers have exponentially distributed service times with a mean of 5 ms, so their
    // 99th percentile is 23 ms.
    assertThat(mesh.latencies().quantileMillis(0.99)).isLessThan(30);
  }

  @Test
  void equalServersGetEqualSharesDespiteOccasionalPauses() {
    VirtualMesh mesh = equalServers(10);
    pauseInTurn(mesh, 0);
    mesh.addOpenLoopCallers(10, 4_000).time().runUntil(2 * SECOND);
    // After each 200 ms pause, a server receives fewer calls for a few seconds. A server's share
    // has
    // a standard deviation of about 0.35 percentage points over four pauses, and half of that over
    // these 16 pauses. The tolerance is four standard deviations.
    assertThat(Arrays.stream(mesh.measureShares(160 * SECOND)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(9.3, 10.7));
  }

  private static void pauseInTurn(VirtualMesh mesh, int number) {
    mesh.time()
        .after(
            SECOND,
            () -> {
              mesh.server(number).pause(200 * MILLI);
              pauseInTurn(mesh, (number + 1) % 10);
            });
  }

  @Test
  void infrequentCallersAvoidServersLoadedByOtherCallers() {
    VirtualMesh mesh = equalServers(10);
    mesh.server(0).withBackgroundLoad(560);
    mesh.server(1).withBackgroundLoad(560);
    // Each caller receives a reply from a given server only every five seconds, so the reported
    // number of in-flight calls is stale by the next pick.
    mesh.addOpenLoopCallers(300, 600).time().runUntil(2 * SECOND);
    double[] shares = mesh.measureShares(30 * SECOND);
    // Over many seeds, the two loaded servers together receive 9.9% of the calls, with a standard
    // deviation of 0.5 percentage points. Without utilization reports, they would receive 17.3%.
    assertThat(shares[0] + shares[1]).isLessThan(12);
  }

  @Test
  void recoveredServerRegainsItsShareWithinSeconds() {
    VirtualMesh mesh = equalServers(4);
    mesh.server(1).withMeanLatency(50 * MILLI);
    mesh.server(2).withFailureRate(1);
    mesh.addOpenLoopCallers(4, 1_000).time().runUntil(10 * SECOND);
    mesh.server(1).withMeanLatency(5 * MILLI);
    mesh.server(2).withFailureRate(0);
    mesh.time().runUntil(25 * SECOND);
    assertThat(Arrays.stream(mesh.measureShares(10 * SECOND)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(21.0, 29.0));
  }

  @Test
  void loadStaysEvenWhenAllServersFailAndRecover() {
    VirtualMesh mesh = equalServers(10);
    IntStream.range(0, 10).forEach(number -> mesh.server(number).withFailureRate(1));
    mesh.addOpenLoopCallers(4, 1_000).time().runUntil(5 * SECOND);
    assertThat(Arrays.stream(mesh.measureShares(5 * SECOND)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(8.0, 12.0));

    IntStream.range(0, 10).forEach(number -> mesh.server(number).withFailureRate(0));
    assertThat(Arrays.stream(mesh.measureShares(2 * SECOND)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(6.0, 14.0));
  }

  @Test
  void sharesFollowWeightsAtLowAndHighLoad() {
    for (double perSecond : new double[] {100, 4_480}) {
      VirtualMesh mesh = new VirtualMesh(BalanceSettings.DEFAULTS, 1, 2, 4);
      mesh.addOpenLoopCallers(3, perSecond).time().runUntil(2 * SECOND);
      double[] shares = mesh.measureShares(20 * SECOND);
      // At low load, the weights take effect because endpoints are sampled by weight. At high load,
      // they take effect because the calls in flight are divided by the weight. The exact
      // shares are 14.3%, 28.6% and 57.1%.
      assertThat(shares[0]).isBetween(12.0, 18.0);
      assertThat(shares[1]).isBetween(26.0, 31.0);
      assertThat(shares[2]).isBetween(52.0, 61.0);
    }
  }

  private static VirtualMesh equalServers(int servers) {
    return new VirtualMesh(
        BalanceSettings.DEFAULTS,
        IntStream.range(0, servers).mapToObj(i -> 1).toArray(Integer[]::new));
  }
}
