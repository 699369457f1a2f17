package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The adapter for members of earlier releases. No other class of the protocol decides by release.
 *
 * <p>A <i>timed</i> member runs Preview 4 or earlier. It sends no heartbeats and no votes, and
 * removes any member that stays suspected for a fixed time, whatever that member's lease.
 *
 * <p>Preview 5 sends heartbeats, but has no probation, and expects every node without a majority to
 * exit. It would join such a node, which could then become a second mesh.
 */
final class EarlierReleases {

  /** The time for a suspicion to reach a timed member through gossip. */
  private static final long GOSSIP_MILLIS = 2_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final LeaseClock clock;
  private final LeaseEnvironment environment;
  private boolean anyTimed;
  private long probedAt = NEVER;

  EarlierReleases(Voters voters, LeaseTerms terms, LeaseClock clock, LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.clock = clock;
    this.environment = environment;
  }

  /** Returns whether a member sends heartbeats, with its opinions and votes. */
  static boolean sendsHeartbeats(Peer peer) {
    return peer.member.roles().contains(LeaseProtocol.ROLE);
  }

  /** Returns whether a member follows all rules of this release. */
  static boolean isCurrent(Peer peer) {
    return peer.member.roles().containsAll(LeaseProtocol.ROLES);
  }

  /**
   * Returns whether a member may be removed as soon as its port refuses and its lease has ended.
   */
  static boolean allowsEarlyRemoval(Peer peer, boolean starting) {
    Request request = peer.request();
    return request == null ? isCurrent(peer) : request.early() && (isCurrent(peer) || !starting);
  }

  /** Records that a node of an earlier release is looking for a mesh. */
  void onProbe(long now) {
    probedAt = now;
  }

  /** Returns why this node must exit without a majority, as the earlier releases do. */
  Optional<String> reasonToExit(long now) {
    return now - probedAt < terms.longestHold()
            || !voters.peers().stream().allMatch(EarlierReleases::isCurrent)
        ? Optional.of("some nodes run an earlier release, which cannot recover a running mesh")
        : Optional.empty();
  }

  /** Applies a new view. The first timed member shortens all extended confirmations. */
  void onView(long now) {
    boolean before = anyTimed;
    anyTimed = !voters.peers().stream().allMatch(EarlierReleases::sendsHeartbeats);
    if (anyTimed && !before) {
      long hold = terms.hold(voters.size(), false);
      long untilLastCall = terms.untilLastCall(hold, voters.size());
      voters.peers().forEach(peer -> peer.confirmation.limit(now, hold, untilLastCall));
    }
  }

  /** Returns the part of a hold time that ends before any member may remove this node. */
  long limitHold(long hold, boolean fenced) {
    return anyTimed ? Math.min(hold, terms.hold(voters.size(), fenced)) : hold;
  }

  /** Returns whether all members give a starting member a grace period. */
  boolean allowGracePeriod() {
    return !anyTimed;
  }

  /** Returns whether no member relies on a suspicion to have ended the peer's lease. */
  boolean allowConfirmation(Peer peer) {
    return !(anyTimed && voters.isSuspected(peer));
  }

  /** Returns the downing lead. A timed member takes over work without waiting for the lease. */
  long downingLead() {
    return anyTimed ? 0 : terms.downingLead();
  }

  /** Keeps timed members from confirming a revoked member if it becomes reachable again. */
  void onRevoked(NodeId member) {
    if (anyTimed) {
      environment.markUnreachable(member);
    }
  }

  /** Returns whether to confirm a timed member, and records the confirmation. */
  boolean confirm(NodeId member) {
    Peer peer = voters.peer(member);
    if (peer == null
        || peer.status() == MemberStatus.DOWN
        || peer.isRevoked()
        || !allowConfirmation(peer)) {
      return false;
    }
    peer.grant(clock.now(), terms.holdOfEarlierReleases());
    return true;
  }

  /** Requests a confirmation from a timed member, and converts its reply to an echo. */
  void requestConfirmation(Peer peer, long hold, long token, long sentAt, Consumer<Echo> onEcho) {
    environment.requestConfirmation(
        peer.id,
        hold,
        confirms -> {
          peer.link.onHeard(clock.now());
          // The member stores no tokens, so only the wall clocks order them.
          peer.token = Math.max(peer.token, token);
          // A refusal can also mean that the member does not know of this node's join.
          if (confirms || !voters.isJoining()) {
            onEcho.accept(new Echo(sentAt, 0, confirms ? hold : 0, 0));
          }
        });
  }

  /**
   * Returns the members that a peer accuses. A timed member follows the suspicions in gossip.
   *
   * @param accused the members that this node accuses
   * @param broken the members to which this node's link is broken
   */
  List<NodeId> accusationsOf(Peer peer, Set<NodeId> accused, List<NodeId> broken) {
    if (sendsHeartbeats(peer)) {
      return peer.opinions.accused();
    }
    return voters.peers().stream()
        .filter(subject -> accused.contains(subject.id) && !subject.member.reachable())
        .filter(subject -> !subject.link.refusedSinceHeard || broken.contains(subject.id))
        .map(subject -> subject.id)
        .toList();
  }

  /**
   * Adds votes for the timed members. They refuse confirmations while gossip shows the subject as
   * unreachable or down, which is as much as their own removals rely on.
   */
  void addVotes(Revocation revocation, Predicate<Peer> isHeard, long now) {
    if (!anyTimed) {
      return;
    }
    Peer subject = revocation.subject();
    Request request = subject == null ? null : subject.request();
    long hold = request == null ? terms.holdOfEarlierReleases() : request.hold();
    long since = subject == null ? FOREVER : subject.shunnedSince;
    if (voters.peer(revocation.member) == null) {
      since = Math.min(since, now);
    }
    for (Peer peer : voters.peers()) {
      if (!sendsHeartbeats(peer) && since < FOREVER && isHeard.test(peer)) {
        revocation.add(peer.id, Math.max(since, peer.link.unheardAt) + GOSSIP_MILLIS + hold, true);
      }
    }
  }
}
