package io.actormesh.runtime.client.layer;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.policy.TrafficPolicy;
import java.util.random.RandomGenerator;

/**
 * The layer that selects successful calls for mirroring. It only observes completed calls and never
 * modifies them.
 */
final class MirrorLayer implements CallLayer {

  private final RandomGenerator random;
  private final MirroredCalls mirroredCalls;

  MirrorLayer(RandomGenerator random, MirroredCalls mirroredCalls) {
    this.random = random;
    this.mirroredCalls = mirroredCalls;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    next.forward(call);
  }

  @Override
  public void leave(Call<?> call) {
    TrafficPolicy traffic = call.service.traffic();
    if (traffic.mirrors().isEmpty()) {
      return;
    }
    if (mirroredCalls.canMirror(call)) {
      MirrorRule rule = traffic.mirror(call);
      if (rule != null && random.nextDouble() < rule.share()) {
        mirroredCalls.mirror(call, rule);
      }
    } else if (call.target.contractOperation() == null && traffic.mirror(call) != null) {
      mirroredCalls.reportSkipped(call);
    }
  }
}
