package io.actormesh.membership.simulation;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseProtocol;
import java.util.Set;

/**
 * The lease and removal protocol of one simulated process. All methods run on the simulation's
 * thread, and never while the process is paused.
 */
interface Protocol {

  /** The constructor of a protocol, which is invoked once for each process, before it joins. */
  @FunctionalInterface
  interface Factory {
    Protocol create(Host host);
  }

  /** Handles a changed view. The view is empty again once Pekko Cluster has shut down. */
  void onView(MembershipView view);

  /** Handles a message from {@link Host#send}, which may be meant for an earlier incarnation. */
  void onMessage(NodeId from, Object message);

  /** Returns whether running work may start a call. */
  boolean mayStartCall();

  /**
   * Runs {@code start} as soon as newly assigned or resumed work may start. {@code start} does
   * nothing if {@link Host#stopWork} has been called in the meantime.
   */
  void beforeStart(Runnable start);

  /** Returns the addition to the acceptable pause. It is ignored for a port that is refused. */
  long failureDetectorExtensionMillis(String address);

  long resolverStableAfterMillis();

  /** Returns the roles that appear in {@link Member#roles}. */
  Set<String> roles();

  LeaseProtocol lease();
}
