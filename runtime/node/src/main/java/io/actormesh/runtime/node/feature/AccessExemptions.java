package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.List;

/** Reports the external services that are exempt from the limits in {@code services.default}. */
final class AccessExemptions {

  private AccessExemptions() {}

  /** Returns a warning that reflects the current policies, or an empty list. */
  static List<String> of(NodePlan plan) {
    List<String> exempt =
        plan.features().external().names().stream()
            .filter(name -> !hasLimits(plan.policies().current(name)))
            .sorted()
            .toList();
    if (exempt.isEmpty() || !hasLimits(plan.policies().defaults())) {
      return List.of();
    }
    return List.of(
        "The rates, quotas and limits in services.default do not apply to these external services: "
            + String.join(", ", exempt)
            + ". Set them in the policy of each service.");
  }

  private static boolean hasLimits(ServicePolicy policy) {
    ServicePolicy.Throttle throttle = policy.throttle();
    return throttle.rate() > 0
        || throttle.byteRate() > 0
        || !throttle.quotas().isEmpty()
        || !throttle.limits().isEmpty();
  }
}
