package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OvertakenAttemptsTest {

  private static final long LATENCY_NANOS = 10_000_000;

  @ParameterizedTest
  @ValueSource(strings = {Adaptive.NAME, PeakEwma.NAME})
  void endpointWhoseAttemptsAreAllCanceledLosesMostOfItsTraffic(String algorithm) {
    List<Endpoint> endpoints = TestEndpoints.ready(4);
    ServiceBalancer balancer =
        new Balancers(new SplittableRandom(1))
            .create(BalanceSettings.DEFAULTS.withAlgorithm(algorithm), group -> Optional.empty());
    Picker picker = balancer.newPicker(new EndpointSet(1, endpoints));
    int stalledPicks = 0;
    for (int i = 1; i <= 2000; i++) {
      long now = i * LATENCY_NANOS;
      Endpoint picked = picker.pick(RoutedCall.at(now)).orElseThrow();
      if (i > 100 && picked.equals(endpoints.get(0))) {
        stalledPicks++;
        balancer.onOvertaken(picked, 2 * LATENCY_NANOS, now);
      } else {
        balancer.onAttemptCompleted(picked, AttemptResult.ANSWERED, LATENCY_NANOS, 0, now);
      }
    }

    // An equal share would be 475 calls.
    assertThat(stalledPicks).isLessThan(100);
  }
}
