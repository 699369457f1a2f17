package io.actormesh.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.simulation.FanOutReport.Scenario;
import org.junit.jupiter.api.Test;

class FanOutTest {

  @Test
  void hedgingCutsTheTailTenfoldWithFewExtraCalls() {
    FanOutCaller plain = FanOutReport.run(Scenario.SLOW_CALLS, FanOutReport.OFF, 500, 1);
    FanOutCaller hedged = FanOutReport.run(Scenario.SLOW_CALLS, FanOutReport.HEDGED, 3000, 1);

    assertThat(hedged.latencies().quantileMillis(0.999))
        .isLessThan(plain.latencies().quantileMillis(0.999) / 10);
    assertThat(hedged.extraCallsPercent()).isBetween(1.0, 5.0);
  }
}
