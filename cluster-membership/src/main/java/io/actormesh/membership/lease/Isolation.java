package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.lease.Confirmation.Deadline;

/** The state of a node without a majority: when it reports that state, and whether it gives up. */
final class Isolation {

  /** The time without a lease after which calls stop waiting for it. */
  private static final long REPORT_AFTER_MILLIS = 2_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final Holder holder;
  private final Startup startup;
  private final LeaseEnvironment environment;
  private long updatedAt;
  private long excusedAt = NEVER;
  private long isolatedFor;
  private long unconfirmedFor;
  private volatile boolean lacksMajority;

  Isolation(
      Voters voters,
      LeaseTerms terms,
      Holder holder,
      Startup startup,
      LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.holder = holder;
    this.startup = startup;
    this.environment = environment;
  }

  /** Returns the state at the last update before any removal. Any thread may call this method. */
  boolean lacksMajority() {
    return lacksMajority;
  }

  /** Returns whether this node has heard no majority for the acceptable pause. */
  boolean isIsolated() {
    return isolatedFor > 0;
  }

  void update(boolean wasPaused, long extension, long now) {
    long elapsed = wasPaused ? 0 : Math.min(Holder.PAUSE_MILLIS, now - updatedAt);
    updatedAt = now;
    if (holder.isRevoked() || !voters.hasJoined() || !voters.isCountBased()) {
      return;
    }
    // A starting node is removed early if its port refuses connections, so work without a lease
    // cannot wait for the end of the grace period.
    if (startup.excuses(voters.self()) && !environment.runsUnleasedWork()) {
      excusedAt = now;
    }
    boolean confirmed = holder.isConfirmed();
    isolatedFor = !confirmed && now > isolatedAt(extension) ? isolatedFor + elapsed : 0;
    unconfirmedFor = confirmed ? 0 : unconfirmedFor + elapsed;
    lacksMajority =
        unconfirmedFor >= REPORT_AFTER_MILLIS
            && (lacksMajority
                || voters.isPastBound(now)
                || voters.peers().stream().anyMatch(Isolation::seemsLost));
    if (isolatedFor >= terms.shutdownAfter()) {
      environment.reasonToExit().ifPresent(reason -> giveUp(reason, now));
    }
  }

  /** Distinguishes a fault from a mesh that is only slow to confirm a new member. */
  private static boolean seemsLost(Peer peer) {
    return !peer.member.reachable() || peer.link.refusedSinceHeard;
  }

  private void giveUp(String reason, long now) {
    environment.warn(
        "This node is downing itself, because it has not reached a majority of the nodes for "
            + (terms.acceptablePause() + isolatedFor) / 1000
            + " s, and "
            + reason);
    holder.onRevoked(now);
  }

  /**
   * Returns the time from which this node counts as isolated. Any heartbeat postpones it, however
   * late its echo is, because the heartbeats would also carry the votes on this node. A new node
   * gets none until gossip has announced it, and its peers may then still be busy with its join.
   *
   * <p>The peers' extensions shrink once their starvation ends, and only the hold times that they
   * have granted bind them. Work without a lease must stop within the removal margin, so it relies
   * on an extension only while the lease lasts.
   */
  private long isolatedAt(long extension) {
    long settled = voters.isJoining() ? voters.joinedAt() + extension : voters.upSince();
    boolean unleased = environment.runsUnleasedWork();
    long heardAt =
        voters.highest(
            peer -> peer.link.heardAt() + (unleased ? 0 : peer.link.extension),
            peer -> NEVER,
            voters.arbiter.confirmedAt,
            voters.arbiter.bound.at(Deadline.ANSWERED));
    long contact = holder.deadline(Deadline.CONTACT);
    return Math.max(
        unleased ? Math.min(contact, holder.deadline(Deadline.STOP)) : contact,
        Math.max(Math.max(settled, excusedAt), heardAt) + terms.acceptablePause());
  }
}
