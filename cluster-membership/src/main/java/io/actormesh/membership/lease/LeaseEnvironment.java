package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The effects of {@link LeaseProtocol}. A node implements them with Pekko, and the simulation with
 * a model. No method blocks, and callbacks run later, on the protocol's thread.
 */
public interface LeaseEnvironment {

  /** Sends a heartbeat to the member's address. The message may be lost. */
  void send(NodeId member, LeaseHeartbeat heartbeat);

  /** Tests whether the member's cluster port refuses connections. */
  void probePort(NodeId member, Consumer<Boolean> refused);

  /** Returns whether the member has yet to become ready, as far as this node knows. */
  boolean isStarting(NodeId member);

  /**
   * Returns whether all members that are up have seen a version of the gossip with this node up.
   */
  boolean isSeenAsUp();

  /** Returns whether the application runs Pekko singletons or shards, which have no lease. */
  boolean runsUnleasedWork();

  /** Returns why this node must exit without a majority, or empty if it may keep serving. */
  Optional<String> reasonToExit();

  /** Marks another member as permanently unreachable in Pekko's gossip. */
  void markUnreachable(NodeId member);

  /** Downs a member, which may be this node. Pekko removes it once it is unreachable. */
  void down(NodeId member);

  /** Ends the process immediately. */
  void halt();

  /** Returns the wall clock in milliseconds. Any thread may call this method. */
  long wallMillis();

  /** Logs an event that the operator should know of. */
  void warn(String message);
}
