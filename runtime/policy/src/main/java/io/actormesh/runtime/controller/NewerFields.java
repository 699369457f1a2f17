package io.actormesh.runtime.controller;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Separates a policy from the fields that a later release added to it. Preview 1 cannot read a
 * policy from Distributed Data if it has unknown fields, so these fields are replicated in a
 * separate entry.
 */
final class NewerFields {

  private NewerFields() {}

  static boolean arePresentIn(StoredPolicy policy) {
    return !policy.more().isEmpty()
        || policy.revisions().stream().anyMatch(revision -> !revision.more().isEmpty());
  }

  /** Returns the policy without the fields of later releases, so that Preview 1 can read it. */
  static StoredPolicy strip(StoredPolicy policy) {
    List<PolicyRevision> revisions =
        policy.revisions().stream()
            .map(
                each ->
                    new PolicyRevision(
                        each.revision(), each.text(), each.author(), each.atMillis()))
            .toList();
    return new StoredPolicy(policy.name(), revisions);
  }

  /**
   * Returns only the fields that later releases added, with the policy name and revision numbers
   * that {@link #merge} needs.
   */
  static StoredPolicy extract(StoredPolicy policy) {
    List<PolicyRevision> revisions =
        policy.revisions().stream()
            .map(each -> new PolicyRevision(each.revision(), "", "", 0, each.more()))
            .toList();
    return new StoredPolicy(policy.name(), revisions, policy.more());
  }

  /** Restores the original policy from the results of {@link #strip} and {@link #extract}. */
  static StoredPolicy merge(StoredPolicy policy, StoredPolicy extracted) {
    Map<Long, Map<String, Object>> more = new HashMap<>();
    extracted.revisions().forEach(each -> more.put(each.revision(), each.more()));
    List<PolicyRevision> revisions =
        policy.revisions().stream()
            .map(
                each ->
                    new PolicyRevision(
                        each.revision(),
                        each.text(),
                        each.author(),
                        each.atMillis(),
                        more.getOrDefault(each.revision(), Map.of())))
            .toList();
    return new StoredPolicy(policy.name(), revisions, extracted.more());
  }
}
