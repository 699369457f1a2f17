package io.actormesh.membership.formation.settings;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A formation method with a fixed list of seed nodes, the first of which may form the cluster. */
public non-sealed interface ListedNodes extends FormationMethod {

  /**
   * Returns the contact points, which must be the same and in the same order on every node.
   *
   * <p>The first running node in the list forms a new cluster if a majority of the list runs and no
   * contact point belongs to a cluster; the other nodes join it. This method is called repeatedly
   * until the node has joined, so the list may grow, and a failed stage or an empty list is
   * retried. Lists that differ between nodes can produce two clusters, so use {@link
   * DiscoveredNodes} for a dynamic source.
   *
   * @param self the cluster address of this node
   */
  CompletionStage<List<HostPort>> contactPoints(HostPort self);

  /** Returns a completed stage with the given contact points. */
  static CompletionStage<List<HostPort>> known(List<HostPort> contactPoints) {
    return CompletableFuture.completedFuture(List.copyOf(contactPoints));
  }
}
