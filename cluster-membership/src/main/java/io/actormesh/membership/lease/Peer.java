package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import org.jspecify.annotations.Nullable;

/** The state that this node keeps about another member. Times are those of {@link LeaseClock}. */
final class Peer {

  /** The allowance for clocks that run at different rates is this fraction of a hold time. */
  private static final long DRIFT_DIVISOR = 100;

  /** The allowance for a holder's timer that fires late. */
  private static final long TIMER_MILLIS = 100;

  final NodeId id;
  final Confirmation confirmation = new Confirmation();
  final Link link;

  /** The member in the latest view that contained it. */
  Member member;

  /** The peer's latest standing, or a safe assumption before its first heartbeat. */
  Standing standing = Standing.ESTABLISHED;

  /** The peer's latest opinions. */
  Opinions opinions = Opinions.NONE;

  /** The highest fencing token that the peer has reported. */
  long token;

  private boolean revoked;
  private boolean dismissed;
  private boolean listed;
  private boolean missing;
  private boolean exited;
  private boolean left;
  private @Nullable Request request;
  private long requestedAt = NEVER;
  private long grantedUntil = NEVER;

  Peer(Member member, long now) {
    this.id = member.id();
    this.member = member;
    this.link = new Link(now);
  }

  MemberStatus status() {
    return member.status();
  }

  boolean isJoining() {
    return status() == MemberStatus.JOINING || status() == MemberStatus.WEAKLY_UP;
  }

  /** Returns whether this node will never confirm the peer again. */
  boolean isRevoked() {
    return revoked;
  }

  /** Returns whether the peer can still revoke this node through the arbiter. */
  boolean mayRevoke() {
    return !dismissed && !exited;
  }

  /** Returns whether this node has seen the peer's row, which proves that both have one arbiter. */
  boolean isListed() {
    return listed;
  }

  /** Returns whether this node is recovering its mesh without the peer. */
  boolean isMissing() {
    return missing;
  }

  /** Returns whether the peer has been exiting, which remains true if it is downed afterward. */
  boolean hasExited() {
    return exited;
  }

  /** Returns whether the peer has left the cluster gracefully. */
  boolean hasLeft() {
    return left;
  }

  /** Applies a view that contains the peer. */
  void onView(Member latest) {
    assert latest.id().equals(id) && !left : id;
    member = latest;
    exited |= latest.status() == MemberStatus.EXITING;
  }

  /** Records that Pekko has removed the peer after a complete exit. */
  void onLeft() {
    assert exited && !revoked : id;
    left = true;
  }

  void revoke() {
    revoked = true;
  }

  /** Records the state of the peer's row in the arbiter. */
  void onRow(ArbiterRow.State state) {
    listed = true;
    dismissed |= state.hasEnded();
  }

  /** Records that the lease of a revoked peer has ended. */
  void onLeaseEnded() {
    assert revoked : id;
    dismissed = true;
  }

  /** Records that a quorum of the former members has proved that the peer holds no lease. */
  void markMissing() {
    assert !left : id;
    missing = true;
  }

  /** Records a heartbeat, which cancels a recovery without the peer unless it has been revoked. */
  void onHeard(long now) {
    link.onHeard(now);
    missing &= revoked;
  }

  /** Records a request, and returns false if a later one has already arrived. */
  boolean onRequest(Request next, long now) {
    if (request != null && next.sentAt() < request.sentAt()) {
      return false;
    }
    request = next;
    requestedAt = now;
    return true;
  }

  /** Returns the peer's start time on its wall clock, or 0 if it has sent no heartbeat. */
  long startedAt() {
    return request == null ? 0 : request.startedAt();
  }

  /** Returns whether the peer may be removed as soon as its port refuses and its lease ends. */
  boolean allowsEarlyRemoval() {
    return request == null || request.early();
  }

  @Nullable Request request() {
    return request;
  }

  /** Returns the response to the peer's latest request, and records the confirmation in it. */
  Echo respond(Request latest, long hold, long extension, long now) {
    if (hold > 0) {
      grantedUntil = Math.max(grantedUntil, expiry(requestedAt, hold));
    }
    return new Echo(latest.sentAt(), now - requestedAt, hold, extension);
  }

  /** Returns the time by which a confirmation has expired on its holder's clock too. */
  static long expiry(long arrivedAt, long hold) {
    return arrivedAt + hold + hold / DRIFT_DIVISOR + TIMER_MILLIS;
  }

  /** Returns the time at which all confirmations that this node gave the peer have expired. */
  long grantedUntil() {
    return grantedUntil;
  }
}
