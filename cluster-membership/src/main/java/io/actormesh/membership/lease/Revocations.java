package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The members that this node will never confirm again. It downs each of them once a majority has
 * done the same, and tracks when their leases end. A member that something else has downed is
 * revoked too, so the guarantee does not depend on who removes a node.
 */
final class Revocations {

  /** The time for which a former member is remembered, for peers that are still waiting for it. */
  private static final long MEMORY_MILLIS = 600_000;

  /** The time after which a node downs a member although a node with a lower address should. */
  private static final long TAKEOVER_MILLIS = 2_000;

  /** The time for which a vote is repeated after the last sign that someone needs it. */
  private static final long REPEAT_MILLIS = 3_000;

  /** The time for a node that has moved to up to process the other changes of the same gossip. */
  private static final long SETTLE_MILLIS = 500;

  private final Voters voters;
  private final LeaseTerms terms;
  private final Isolation isolation;
  private final LeaseEnvironment environment;
  private final Map<NodeId, Revocation> all = new LinkedHashMap<>();
  private boolean settled;
  private boolean known;
  private boolean hasNews;

  Revocations(Voters voters, LeaseTerms terms, Isolation isolation, LeaseEnvironment environment) {

    this.voters = voters;
    this.terms = terms;
    this.isolation = isolation;
    this.environment = environment;
  }

  /** Refuses all further confirmations to a member. */
  Revocation revoke(NodeId member, long now) {
    Revocation revocation = all.get(member);
    if (revocation == null) {
      revocation = new Revocation(member, now);
      all.put(member, revocation);
      hasNews = true;
      revocation.knowsVoters = settled;
      Peer peer = voters.peer(member);
      if (peer != null) {
        revocation.onSeen(peer, voters.electorate());
        revocation.convicted =
            peer.status() != MemberStatus.DOWN && peer.status() != MemberStatus.EXITING;
        if (isolation.lacksMajority()) {
          // The member may be recovering the mesh too, so Pekko must ignore the downs in its
          // gossip.
          environment.markUnreachable(member);
        }
      }
    }
    return revocation;
  }

  /**
   * Revokes the members that Pekko has removed or is about to remove.
   *
   * @param previous the voters of the view that still contained the departed members
   */
  void onView(List<Peer> departed, Electorate previous, long now) {
    MemberStatus own = previous.selfStatus();
    for (Peer peer : departed) {
      if (!peer.isRevoked()) {
        // Pekko removes a reachable exiting member only after it has reported that it is done.
        if (peer.status() == MemberStatus.EXITING
            && (own == MemberStatus.UP || own == MemberStatus.LEAVING)) {
          peer.onLeft();
        }
        Revocation revocation = all.computeIfAbsent(peer.id, id -> new Revocation(id, now));
        revocation.onSeen(peer, previous);
        revocation.stopped |= peer.hasLeft();
        hasNews |= !peer.hasLeft();
      }
    }
    for (Peer peer : voters.peers()) {
      boolean removable =
          peer.status() == MemberStatus.DOWN
              || (peer.status() == MemberStatus.EXITING && !peer.member.reachable());
      if (removable || all.containsKey(peer.id)) {
        revoke(peer.id, now).onSeen(peer, voters.electorate());
      }
    }
  }

  /** Records a peer's vote. A revocation is final, so this node follows it. */
  void onVote(Peer voter, Vote vote, long now) {
    Revocation revocation = revoke(vote.member(), now);
    revocation.add(voter.id, now + vote.expiresIn(), vote.counts());
    revocation.stopped |= vote.stopped();
    if (!vote.stopped()) {
      revocation.neededAt = now;
    }
  }

  /**
   * Counts the votes, and downs the members that have lost.
   *
   * @param isHeard tests whether this node currently hears a member
   */
  void update(Predicate<Peer> isHeard, long now) {
    all.values()
        .removeIf(revocation -> revocation.stopped && now - revocation.neededAt > MEMORY_MILLIS);

    settled = now - voters.upSince() >= SETTLE_MILLIS;
    long longest = terms.removalTime() + terms.longestHold();
    for (Revocation revocation : all.values()) {
      Peer peer = voters.peer(revocation.member);
      // Until the member is down, another one can join and confirm it.
      boolean isDown = peer == null || peer.status() == MemberStatus.DOWN;
      revocation.knowsVoters |= settled && !isDown;
      if (!revocation.stopped) {
        revocation.stopped =
            (isDown && revocation.knowsVoters && revocation.hasExpired(voters, now, now))
                || (peer == null && revocation.hasExpiredOnAll(voters.electorate(), longest, now));
      }
      Peer subject = revocation.subject();
      if (subject != null && revocation.stopped) {
        subject.onLeaseEnded();
      }
      if (peer != null) {
        revocation.neededAt = now;
        downIfDue(revocation, peer, isHeard, now);
      }
    }
  }

  private void downIfDue(Revocation revocation, Peer peer, Predicate<Peer> isHeard, long now) {
    if (revocation.downed) {
      return;
    }
    long lead = terms.downingLead();
    // A member that an operator has downed is removed at once, because its vote may be missing from
    // the majority of the others.
    if (revocation.decidedAt == FOREVER
        && (peer.status() == MemberStatus.DOWN
            || revocation.stopped
            || (peer.isMissing() && revocation.isUnanimous(voters.peers()))
            || revocation.hasExpired(voters, now, now + lead))) {
      revocation.decidedAt = now;
    }
    // Concurrent changes would delay the convergence of gossip, so one node goes first.
    boolean isFirst = voters.electorate().predecessors().stream().noneMatch(isHeard);
    if (now >= revocation.decidedAt + (isFirst ? 0 : TAKEOVER_MILLIS)) {
      revocation.downed = true;
      if (peer.isMissing()) {
        environment.warn(
            "Removing node "
                + peer.id
                + ": it has restarted or is lost, and a majority of the former members is back");
      } else if (revocation.convicted) {
        environment.warn(
            "Removing node "
                + peer.id
                + (voters.quorum().needsMajority() ? ": a majority of the nodes" : ": the arbiter")
                + " has revoked its lease, because "
                + cause(peer, now));
      }
      // Pekko downs by address, where the next incarnation may already have joined.
      if (peer.status() != MemberStatus.DOWN) {
        environment.down(peer.id);
      }
      environment.markUnreachable(peer.id);
    }
  }

  private String cause(Peer peer, long now) {
    if (peer.link.replaced) {
      return "another process has taken its address";
    }
    if (peer.link.refused) {
      return "its port refuses connections";
    }
    if (peer.link.silence(now) > terms.lateAfter(voters.size())) {
      return "it has stopped responding";
    }
    return voters.quorum().needsArbiter()
        ? "it cannot exchange messages with all other nodes, or has been without the arbiter for too long"
        : "it cannot exchange messages with all other nodes";
  }

  /** Returns the votes that a peer may still need. */
  List<Vote> votes(long now) {
    List<Vote> votes = new ArrayList<>();
    for (Revocation revocation : all.values()) {
      if (!revocation.stopped || now - revocation.neededAt < REPEAT_MILLIS) {
        votes.add(revocation.vote(voters.isCountedByAll(now), now));
      }
    }
    return votes;
  }

  Collection<Revocation> all() {
    return all.values();
  }

  /** Returns whether a former member has left, or is known to have lost its lease. */
  boolean hasStopped(NodeId member) {
    Revocation revocation = all.get(member);
    return revocation != null && revocation.stopped;
  }

  /** Returns whether the leases of all revoked members have ended. */
  boolean haveAllStopped() {
    return all.isEmpty() || all.values().stream().allMatch(revocation -> revocation.stopped);
  }

  /** Returns whether this node has learned of the revocations that preceded its join. */
  boolean areKnown(long now) {
    known =
        known
            || !voters.isCountBased()
            || now - voters.joinedAt() > terms.longestHold()
            || voters.peers().stream()
                .filter(peer -> peer.status() == MemberStatus.UP)
                .allMatch(peer -> peer.isRevoked() || peer.request() != null);
    return known;
  }

  /** Returns whether a member has been revoked since the last call. */
  boolean takeNews() {
    boolean news = hasNews;
    hasNews = false;
    return news;
  }
}
