package io.actormesh.runtime.client.layer;

import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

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
    List<MirrorRule> rules = call.service.traffic().mirrors();
    if (rules.isEmpty()) {
      return;
    }
    if (mirroredCalls.canMirror(call)) {
      MirrorRule rule = findRule(rules, call);
      if (rule != null && random.nextDouble() < rule.share()) {
        mirroredCalls.mirror(call, rule);
      }
    } else if (call.target.contractOperation() == null && findRule(rules, call) != null) {
      mirroredCalls.reportSkipped(call);
    }
  }

  private static @Nullable MirrorRule findRule(List<MirrorRule> rules, Call<?> call) {
    for (int i = 0; i < rules.size(); i++) {
      if (rules.get(i).when().matches(call)) {
        return rules.get(i);
      }
    }
    return null;
  }
}
