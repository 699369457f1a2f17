package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.Electorate.Stance;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The votes on one member that this node will never confirm again. */
final class Revocation {

  private record Ballot(long expiresAt, boolean counts) {

    Stance stance(long time) {
      if (expiresAt > time) {
        return Stance.AGAINST;
      }
      return counts ? Stance.FOR : Stance.ABSTAINS;
    }
  }

  private static final Ballot MISSING = new Ballot(FOREVER, false);

  final NodeId member;

  /** Whether the member's lease has ended, so that its work may start elsewhere. */
  boolean stopped;

  /** The time at which this node found that the member may be downed. */
  long decidedAt = FOREVER;

  /** Whether the member was revoked before Pekko had downed it. */
  boolean convicted;

  /** The time at which the arbiter's confirmations expire, once it has revoked the member. */
  long arbiterExpiry = FOREVER;

  boolean downed;

  /** The last time at which the member was in the view, or a peer was waiting for its lease. */
  long neededAt;

  /** Whether this node is sure to know all voters, which a node that has just joined is not. */
  boolean knowsVoters;

  private final long revokedAt;
  private final Map<NodeId, Ballot> ballots = new HashMap<>();
  private @Nullable Peer subject;

  /** The last view in which the member was not down. It cannot have seen a later one. */
  private @Nullable Electorate electorate;

  Revocation(NodeId member, long now) {
    this.member = member;
    this.revokedAt = now;
    this.neededAt = now;
  }

  /** Records a view that contains the member. */
  void onSeen(Peer peer, Electorate current) {
    peer.revoke();
    subject = peer;
    if (electorate == null || peer.status() != MemberStatus.DOWN) {
      electorate = current;
    }
  }

  @Nullable Peer subject() {
    return subject;
  }

  void add(NodeId voter, long expiresAt, boolean counts) {
    ballots.merge(
        voter,
        new Ballot(expiresAt, counts),
        (first, next) ->
            new Ballot(Math.min(first.expiresAt(), expiresAt), first.counts() || counts));
  }

  /**
   * Returns this node's vote.
   *
   * @param countedByAll whether no member can still excuse this node as a new voter
   */
  Vote vote(boolean countedByAll, long now) {
    Ballot own = ownBallot(countedByAll);
    return new Vote(member, Math.max(0, own.expiresAt() - now), own.counts(), stopped);
  }

  private Ballot ownBallot(boolean countedByAll) {
    Request request = subject == null ? null : subject.request();
    return new Ballot(
        subject == null ? NEVER : subject.grantedUntil(),
        countedByAll || (request != null && request.confirmed()));
  }

  /** Returns the quorum under which the member last held its lease, as far as this node knows. */
  Quorum quorum(Electorate current) {
    return (electorate == null ? current : electorate).quorum();
  }

  /** Returns whether the votes prove that the member has no lease from the given time on. */
  boolean hasExpired(Voters voters, long now, long time) {
    if (subject == null || electorate == null) {
      return false;
    }
    Stance own = ownBallot(voters.isCountedByAll(now)).stance(time);
    Quorum quorum = electorate.quorum();
    // A joining node has become a voter only by a claim, which has ended the mesh's leases.
    boolean refuses =
        voters.isJoining()
            ? own != Stance.AGAINST && voters.arbiter.admitted
            : own == Stance.FOR
                && electorate.selfStatus() != MemberStatus.LEAVING
                && electorate.selfStatus() != MemberStatus.EXITING;
    return (!quorum.needsArbiter() || (refuses && arbiterExpiry <= time))
        && (!quorum.needsMajority()
            || electorate.removes(subject, own, peer -> ballot(peer).stance(time)));
  }

  /**
   * Returns whether the confirmations of all members have expired, except those of members that
   * were removed too. This has to suffice if the member was removed without a majority, as when the
   * lower of two nodes restarts at its address.
   *
   * @param longestWait the time after which a former member that has not voted is ignored
   */
  boolean hasExpiredOnAll(Electorate remaining, long longestWait, long now) {
    Predicate<Peer> expired = peer -> ballot(peer).expiresAt() <= now;
    boolean formerVoted =
        knowsVoters
            && electorate != null
            && electorate.peers().stream()
                .allMatch(expired.or(peer -> peer.isRevoked() && !peer.hasLeft()));
    return (formerVoted || now - revokedAt > longestWait)
        && (!quorum(remaining).needsArbiter() || arbiterExpiry <= now)
        && ownBallot(true).expiresAt() <= now
        && remaining.peers().stream()
            .filter(peer -> peer.status() == MemberStatus.UP)
            .allMatch(expired);
  }

  /**
   * Returns whether all remaining peers have voted. A peer that had revoked this node instead would
   * have reported that with its vote, so two survivors cannot remove each other.
   */
  boolean isUnanimous(List<Peer> peers) {
    return peers.stream().allMatch(peer -> peer.isRevoked() || ballots.containsKey(peer.id));
  }

  private Ballot ballot(Peer voter) {
    return ballots.getOrDefault(voter.id, MISSING);
  }
}
