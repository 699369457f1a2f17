package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.RemovalVotes.Vote;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * The effects of {@link MajorityLease} and {@link EarlyRemoval} on the other members. {@link
 * ClusterPeers} implements them with Pekko, and a simulation with a model of the network. No method
 * blocks. A request goes to the member's address, so a later incarnation may respond to it.
 */
public interface LeasePeers {

  /**
   * Returns the result of {@link EarlyRemoval#confirm} for this node on the given member. The stage
   * fails if that member does not respond.
   */
  CompletionStage<Boolean> requestConfirmation(NodeId member, long holdMillis, boolean witness);

  /**
   * Returns the result of {@link EarlyRemoval#vote} on the voter, which may be this node. The stage
   * fails if the voter does not respond within the timeout.
   */
  CompletionStage<Vote> requestVote(NodeId voter, NodeId member, boolean revoke, Duration timeout);

  /** Returns whether the member's cluster port refuses connections from this node. */
  CompletionStage<Boolean> isPortRefused(NodeId member);

  /** Marks the member as down and unreachable, so that the cluster removes it. */
  void down(NodeId member);
}
