package io.actormesh.runtime.controller;

import java.util.List;
import java.util.Map;

/**
 * One node's view of the policies.
 *
 * @param policies all policies, by name
 * @param refused the policies whose access or throttle settings this node cannot read, each with
 *     the reasons
 * @param warnings the warnings about this node's policy files and about policy settings that it
 *     does not apply
 */
public record PolicyState(
    Map<String, StoredPolicy> policies, Map<String, List<String>> refused, List<String> warnings) {

  static final PolicyState EMPTY = new PolicyState(Map.of(), Map.of());

  public PolicyState {
    policies = Map.copyOf(policies);
    refused = Map.copyOf(refused);
    warnings = List.copyOf(warnings);
  }

  /** Creates a state without warnings. */
  public PolicyState(Map<String, StoredPolicy> policies, Map<String, List<String>> refused) {
    this(policies, refused, List.of());
  }
}
