package io.actormesh.runtime.policy;

import java.util.Set;

/**
 * A current or proposed policy with the origins of its values.
 *
 * @param effective the policy in displayable form, with the origin of each value
 * @param idempotent the operations that the contract declares idempotent
 * @param external whether the policy belongs to an external service, which has neither a contract
 *     nor endpoints in the registry
 */
public record Prospect(
    ServicePolicy policy, EffectivePolicy effective, Set<String> idempotent, boolean external) {

  /** Creates the prospect of a mesh service. */
  public Prospect(ServicePolicy policy, EffectivePolicy effective, Set<String> idempotent) {
    this(policy, effective, idempotent, false);
  }

  public Prospect {
    idempotent = Set.copyOf(idempotent);
  }
}
