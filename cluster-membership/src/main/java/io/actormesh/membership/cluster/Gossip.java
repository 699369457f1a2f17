package io.actormesh.membership.cluster;

import io.actormesh.membership.NodeId;
import java.util.Set;

/**
 * The part of the cluster's gossip that {@link CrashRemoval} uses in addition to the member view.
 * {@link ClusterGossip} implements it with Pekko, and a simulation with a model.
 */
public interface Gossip {

  /**
   * The state of one version of the gossip.
   *
   * @param seenBy the addresses of the members that have seen this version, as {@code host:port}
   * @param leader whether this node is the leader of the members that it can reach
   */
  record State(Set<String> seenBy, boolean leader) {}

  State state();

  /** Marks the member as down. */
  void down(NodeId member);
}
