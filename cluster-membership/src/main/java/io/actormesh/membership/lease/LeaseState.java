package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.quorum.Majority;

/**
 * The state machine of a majority lease. It computes from the member view and the members'
 * confirmations whether this node holds the lease.
 *
 * <ul>
 *   <li>HELD: a majority has confirmed this node's membership within the last {@code term}, this
 *       node can reach a majority, and no member has marked this node as unreachable.
 *   <li>LOST: one of these conditions has been false for the {@code gracePeriod}.
 *   <li>ISOLATED: no member has confirmed this node in time, and it has promised to stop now.
 *   <li>REMOVED: this node is no longer a member. This state is final.
 * </ul>
 *
 * <p>The last condition of HELD is needed because a node that any member cannot reach may be
 * removed even if it can reach a majority. This class is not thread-safe, and callers pass in the
 * current time.
 */
final class LeaseState {

  /** The status of the lease. */
  enum Status {
    HELD,
    LOST,
    ISOLATED,
    REMOVED
  }

  private final Majority majority;
  private final Confirmations confirmations;
  private final long gracePeriodMillis;
  private Status status = Status.HELD;
  private boolean hasJoined;
  private long lastHealthyAt;
  private long lastPromisedAt;

  LeaseState(
      Majority majority, LeaseTerms terms, Confirmations confirmations, long unpausedMillis) {
    this.majority = majority;
    this.confirmations = confirmations;
    this.gracePeriodMillis = terms.gracePeriod().toMillis();
    this.lastHealthyAt = unpausedMillis;
    this.lastPromisedAt = unpausedMillis;
  }

  /**
   * Updates and returns the status. Must be called several times per grace period.
   *
   * @param unpausedMillis the current time excluding pauses of this process. The grace period uses
   *     this time, so after a pause the node has a full grace period to learn whether it is still a
   *     member
   */
  Status update(MembershipView view, long now, long unpausedMillis) {
    MemberStatus memberStatus = view.selfMember().map(Member::status).orElse(MemberStatus.DOWN);
    hasJoined |= memberStatus != MemberStatus.DOWN;
    if (hasJoined && memberStatus == MemberStatus.DOWN) {
      status = Status.REMOVED;
    }
    if (status == Status.REMOVED) {
      return status;
    }
    confirmations.retain(view);
    boolean promised = now <= confirmations.promiseExpiresAt(view);
    boolean healthy =
        majority.hasMajority(view)
            && view.unreachableFor(view.self()).isEmpty()
            && now <= confirmations.majorityExpiresAt(view, now);
    lastPromisedAt = promised ? unpausedMillis : lastPromisedAt;
    lastHealthyAt = healthy ? unpausedMillis : lastHealthyAt;
    if (healthy && promised) {
      status = Status.HELD;
    } else if (now >= confirmations.promiseStopsAt(view)
        && unpausedMillis - lastPromisedAt >= LeaseTerms.MAX_GRACE_PERIOD.toMillis()) {
      status = Status.ISOLATED;
    } else if (status == Status.HELD && unpausedMillis - lastHealthyAt >= gracePeriodMillis) {
      status = Status.LOST;
    }
    return status;
  }

  /** Returns the time after which no work may start, unless more confirmations arrive. */
  long expiresAt(MembershipView view, long now) {
    return Math.min(
        confirmations.majorityExpiresAt(view, now), confirmations.promiseExpiresAt(view));
  }
}
