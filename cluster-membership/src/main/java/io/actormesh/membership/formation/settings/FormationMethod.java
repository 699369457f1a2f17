package io.actormesh.membership.formation.settings;

import java.util.List;

/**
 * The method by which a node finds the nodes to join: {@link ListedNodes} or {@link
 * DiscoveredNodes}.
 */
public sealed interface FormationMethod permits ListedNodes, DiscoveredNodes {

  /** Returns a description for log and error messages, such as {@code seeds 10.0.0.7:7355}. */
  String describe();

  /**
   * Returns the method in which the node forms a single-node cluster. Intended for development and
   * single-node meshes.
   */
  static FormationMethod self() {
    return new SelfFormation();
  }

  /**
   * Returns the method that joins through the given seed nodes. The first seed node forms the
   * cluster if none exists.
   */
  static FormationMethod seeds(List<HostPort> seeds) {
    return new SeedFormation(seeds);
  }
}
