package io.actormesh.runtime.admin;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The removal of permanently lost nodes from a mesh that has no majority. */
@FunctionalInterface
public interface NodeRemoval {

  /**
   * Declares nodes permanently lost.
   *
   * @param nodes the names or addresses of the nodes
   * @param dryRun whether to validate the request without changing anything
   * @return a stage that completes with the display names of the nodes, or fails with a {@code
   *     MembershipException} if the request is refused
   */
  CompletionStage<List<String>> declareLost(Set<String> nodes, boolean dryRun);
}
