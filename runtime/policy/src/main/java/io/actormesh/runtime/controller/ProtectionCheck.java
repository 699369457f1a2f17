package io.actormesh.runtime.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds limits and access rules that this node cannot read. The node must not become ready while it
 * cannot enforce them.
 */
final class ProtectionCheck {

  private ProtectionCheck() {}

  /**
   * Checks the policies of the services that this node hosts or exposes.
   *
   * @param knownPolicies the names of the policies that this node has
   * @return one message per problem, including the fix
   */
  static List<String> findBlockers(
      Set<String> knownPolicies, AppliedPolicies applied, PolicyFiles files) {
    List<String> blockers = new ArrayList<>();
    applied
        .unreadable()
        .forEach(
            (policy, problems) -> {
              if (applied.appliesLocally(policy)) {
                blockers.add(
                    "Policy "
                        + policy
                        + " has settings that may restrict callers and that this release cannot"
                        + " read: "
                        + String.join("; ", problems)
                        + ". Upgrade this node, or change the policy with 'meshctl policies put "
                        + policy
                        + "'.");
              }
            });
    files
        .unreadable()
        .forEach(
            (policy, message) -> {
              if (!knownPolicies.contains(policy) && applied.appliesLocally(policy)) {
                blockers.add(message);
              }
            });
    if (!files.directoryError().isEmpty()) {
      blockers.add(files.directoryError());
    }
    return blockers;
  }
}
