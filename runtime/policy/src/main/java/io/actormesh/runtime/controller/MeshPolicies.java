package io.actormesh.runtime.controller;

import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads and changes the policies of the whole mesh from any node. Thread-safe. The returned stages
 * never complete exceptionally. They complete on the controller's thread, so run dependent actions
 * on another executor.
 */
public interface MeshPolicies {

  /**
   * Changes a policy. Every node first validates the change against its own release and
   * configuration. The change is then stored on a majority of the nodes and applied on all of them.
   */
  CompletionStage<PolicyOutcome> change(PolicyChange change);

  /**
   * Returns the effect that a policy would have on each node, without applying the policy. Nodes
   * that do not respond within 2 seconds are reported as missing.
   */
  CompletionStage<PolicyPreview> preview(String name, String text);

  /** Returns this node's current view of the policies. */
  PolicyState state();

  /**
   * Merges {@code patch} into {@code settings}. A {@code null} value in the patch deletes the key.
   *
   * @throws IllegalArgumentException if either argument is not valid JSON or HOCON
   */
  static String patched(String patch, String settings) {
    return PolicyText.canonical(
        PolicyText.merge(PolicyText.parse(patch), PolicyText.parse(settings)));
  }

  /**
   * Returns the settings of a revision as the basis of a rollback or a patch. Removed values are
   * replaced, because a new revision must not contain them.
   *
   * @hidden
   */
  @ApiStatus.Internal
  static String restoring(String name, PolicyRevision revision) {
    return PolicyText.canonical(PolicyText.of(name, revision));
  }
}
