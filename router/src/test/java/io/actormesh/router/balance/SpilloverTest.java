package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.CallerLocality;
import io.actormesh.router.CallerRing;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.LocalitySettings.Mode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the default balancer of one of ten callers in zone a. The other callers keep 40 calls
 * outstanding on each endpoint in that zone, and zone b is idle.
 */
class SpilloverTest {

  private static final long MILLI = 1_000_000;
  private static final int CALLS_PER_SECOND = 200;

  private final ServiceBalancer balancer =
      new Balancers(new SplittableRandom(1))
          .create(
              nearest(), group -> Optional.of(each -> group.equals("zone:" + each.info().zone())));
  private long nowNanos = MILLI;

  // The sizes cover plain sampling, sampling with memory, and subsetting.
  @ParameterizedTest
  @ValueSource(ints = {2, 6, 30})
  void overloadedZoneSpillsAlmostAllCalls(int endpointsPerZone) {
    List<Endpoint> endpoints =
        IntStream.range(0, 2 * endpointsPerZone)
            .mapToObj(i -> TestEndpoints.endpoint(i, i < endpointsPerZone ? "a" : "b", 1))
            .toList();
    CallerRing ring = new CallerRing(Collections.nCopies(10, Map.of()), 0);
    CallerLocality locality = new CallerLocality("a", Map.of(), Map.of("a", 10), ring);
    Picker picker = balancer.newPicker(new EndpointSet(1, endpoints, locality));

    // Zone b receives 1% of the calls as probes, and spillover starts after the first reply.
    measureSpilledFraction(picker, 2);

    // The costs are 41 and 1, so zone a should keep 1.5 / 41 of the calls.
    assertThat(measureSpilledFraction(picker, 2)).isGreaterThan(0.9);
  }

  private double measureSpilledFraction(Picker picker, int seconds) {
    int calls = seconds * CALLS_PER_SECOND;
    int spilled = 0;
    for (int i = 0; i < calls; i++) {
      spilled += callLeavesZone(picker) ? 1 : 0;
    }
    return spilled / (double) calls;
  }

  private boolean callLeavesZone(Picker picker) {
    Endpoint endpoint = picker.pick(RoutedCall.at(nowNanos)).orElseThrow();
    boolean remote = endpoint.info().zone().equals("b");
    long latencyNanos = 1_000 * MILLI / CALLS_PER_SECOND;
    endpoint.load().begin();
    nowNanos += latencyNanos;
    endpoint.load().reported(remote ? 0 : 40, nowNanos);
    endpoint.load().end();
    balancer.onAttemptCompleted(endpoint, AttemptResult.ANSWERED, latencyNanos, 0, nowNanos);
    return remote;
  }

  private static BalanceSettings nearest() {
    BalanceSettings defaults = BalanceSettings.DEFAULTS;
    return new BalanceSettings(
        defaults.algorithm(),
        defaults.choices(),
        defaults.key(),
        defaults.hashBalanceFactor(),
        defaults.slowStart(),
        new LocalitySettings(Mode.NEAREST, defaults.locality().order(), 6),
        BalanceSettings.DEFAULT_SUBSET_SIZE);
  }
}
