package io.actormesh.membership.lease;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which rows a voter changes in the arbiter, and follows the revocations that it finds
 * there. A node refuses a member only after the arbiter does, so that two nodes never remove each
 * other.
 */
final class ArbiterChanges {

  /**
   * The time without a renewal that distinguishes a dead process from a firewall that refuses
   * connections.
   */
  private static final long DEAD_AFTER_MILLIS = 1_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final ArbiterRows rows;
  private final Suspicions suspicions;
  private final Revocations revocations;

  ArbiterChanges(
      Voters voters,
      LeaseTerms terms,
      ArbiterRows rows,
      Suspicions suspicions,
      Revocations revocations) {
    this.voters = voters;
    this.terms = terms;
    this.rows = rows;
    this.suspicions = suspicions;
    this.revocations = revocations;
  }

  /** Returns the processes whose rows matter even after they have stopped. */
  Set<NodeId> watched() {
    Set<NodeId> watched = new TreeSet<>();
    voters.peers().forEach(peer -> watched.add(peer.id));
    revocations.all().forEach(revocation -> watched.add(revocation.member));
    return watched;
  }

  /** Revokes the members that the arbiter has revoked. */
  void follow(long now) {
    for (Peer peer : voters.peers()) {
      State state = rows.state(peer.id);
      if (rows.contains(peer.id)) {
        peer.onRow(state);
      }
      // A member that leaves gracefully can stop before the gossip reports its exit.
      boolean isLeaving =
          state == State.STOPPED && !peer.status().isActive() && peer.member.reachable();
      if (state.hasEnded() && !isLeaving) {
        revocations.revoke(peer.id, now);
      }
    }
    for (Revocation revocation : revocations.all()) {
      State state = rows.state(revocation.member);
      Peer subject = revocation.subject();
      revocation.arbiterExpiry = rows.expiry(revocation.member);
      revocation.stopped |=
          state == State.STOPPED
              && !revocation.quorum(voters.electorate()).needsMajority()
              && (subject == null || subject.grantedUntil() <= now);
      if (subject != null && rows.contains(subject.id)) {
        subject.onRow(state);
      }
    }
  }

  /**
   * Returns the changes that are due.
   *
   * @param hasMajority whether a majority confirms this node, if its quorum needs one
   */
  Map<NodeId, State> due(boolean hasMajority, long now) {
    Map<NodeId, State> changes = new TreeMap<>();
    MemberStatus own = voters.electorate().selfStatus();
    for (ArbiterRow row : rows.all()) {
      Peer peer = voters.peer(row.id());
      if (peer != null && row.state() == State.UP && peer.status() == MemberStatus.UP) {
        changes.put(row.id(), State.VOTER);
      } else if (peer == null
          && !row.id().equals(voters.self())
          && own == MemberStatus.UP
          && hasMajority) {
        changes.put(row.id(), stateOfNonMember(row));
      }
    }
    if (voters.quorum().needsArbiter() && own.isActive() && rows.areTrusted(now)) {
      suspicions.convicted(now).forEach(peer -> changes.put(peer.id, State.REVOKED));
      voters.peers().stream()
          .filter(peer -> voters.quorum().needsMajority() ? peer.isMissing() : hasFailed(peer, now))
          .forEach(peer -> changes.put(peer.id, State.REVOKED));
    }
    revocations
        .all()
        .forEach(
            revocation ->
                changes.put(revocation.member, revocation.stopped ? State.STOPPED : State.REVOKED));
    changes.entrySet().removeIf(change -> !rows.state(change.getKey()).isBefore(change.getValue()));
    return changes;
  }

  /**
   * Ends a process that is up in another view. This node would have seen it join the current mesh.
   */
  private State stateOfNonMember(ArbiterRow row) {
    long age = rows.stateAge(row.id());
    return switch (row.state()) {
      case UP, VOTER -> age > terms.stableAfter() ? State.REVOKED : row.state();
      case REVOKED -> age > terms.longestHold() ? State.STOPPED : row.state();
      case STARTING, STOPPED -> row.state();
    };
  }

  /** Returns whether this node removes a member that no majority has convicted. */
  private boolean hasFailed(Peer peer, long now) {
    long idle = rows.idleFor(peer.id);
    if (suspicions.accusesAsDead(peer) && idle > DEAD_AFTER_MILLIS) {
      return true;
    }
    // Such a member has stopped its work, which no other node may start while it is a member.
    if (rows.isPastBound(peer.id, peer.link.createdAt())) {
      return true;
    }
    long brokenFor = now - peer.link.brokenSince;
    if (brokenFor < 0) {
      return false;
    }
    // If both sides of a partition reach the arbiter, the smaller side waits longer.
    long lost = voters.peers().stream().filter(each -> each.link.late).count();
    return idle > terms.acceptablePause()
        || brokenFor > terms.stableAfter() + terms.removalTime() * lost / voters.size();
  }
}
