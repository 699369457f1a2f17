package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.balance.BalanceSettings;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests the default balancer with a single caller that rarely has more than one call in flight. */
class FewCallsTest {

  private final VirtualMesh mesh = new VirtualMesh(BalanceSettings.DEFAULTS, 1, 1, 1, 1);

  /** Verifies that a slightly slower endpoint is not starved at about 180 calls per second. */
  @Test
  void healthyEndpointReceivesCallsEverySecond() {
    mesh.server(3).withMeanLatency(7 * MILLI);
    mesh.addClosedLoopCallers(1, 1).time().runUntil(SECOND);
    for (int second = 0; second < 30; second++) {
      assertThat(Arrays.stream(mesh.measureShares(SECOND)).boxed())
          .allSatisfy(share -> assertThat(share).isGreaterThan(8));
    }
  }

  /**
   * Verifies that an endpoint is still picked when other callers use 1/8 of its capacity. At that
   * load, an additional call does not have to queue.
   */
  @Test
  void endpointLightlyLoadedByOtherCallersIsStillPicked() {
    mesh.server(3).withBackgroundLoad(100);
    mesh.addOpenLoopCallers(1, 20).time().runUntil(SECOND);
    for (int span = 0; span < 10; span++) {
      assertThat(mesh.measureShares(30 * SECOND)[3]).isGreaterThan(5);
    }
  }
}
