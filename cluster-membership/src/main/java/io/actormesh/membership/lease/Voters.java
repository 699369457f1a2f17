package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The peers and the electorate of this node's latest membership view. */
final class Voters {

  private static final Comparator<Peer> ORDER =
      Comparator.comparing((Peer peer) -> peer.id, Majority.NODES);

  final ArbiterVote arbiter = new ArbiterVote();

  private final NodeId self;
  private final long startedAt;
  private final Majority majority;
  private final LeaseTerms terms;
  private final Map<NodeId, Peer> byId = new HashMap<>();

  /** The peers that Pekko has removed although they may still revoke this node. */
  private final List<Peer> undismissed = new ArrayList<>();

  private MembershipView view;
  private Electorate electorate;
  private Standing standing = Standing.ESTABLISHED;
  private long joinedAt = FOREVER;
  private long upSince = FOREVER;

  Voters(NodeId self, long startedAt, Majority majority, LeaseTerms terms) {
    this.self = self;
    this.startedAt = startedAt;
    this.majority = majority;
    this.terms = terms;
    this.view = MembershipView.empty(self);
    this.electorate =
        new Electorate(
            majority, Quorum.MAJORITY, self, MemberStatus.JOINING, this::standing, List.of());
  }

  /** Applies a view that contains this node, and returns the peers that it no longer contains. */
  List<Peer> update(MembershipView next, MemberStatus selfStatus, long now) {
    view = next;
    List<Peer> peers = new ArrayList<>();
    List<Peer> departed = new ArrayList<>();
    for (Peer peer : peers()) {
      (next.member(peer.id).isPresent() ? peers : departed).add(peer);
    }
    departed.forEach(peer -> byId.remove(peer.id));
    if (quorum().needsArbiter()) {
      undismissed.addAll(departed);
    }
    int known = peers.size();
    for (Member member : next.members()) {
      if (!member.id().equals(self)) {
        Peer peer = byId.get(member.id());
        if (peer == null) {
          peer = add(member, now);
          peers.add(peer);
        }
        refresh(peer, member, now);
      }
    }
    if (peers.size() > known) {
      peers.sort(ORDER);
    }
    electorate = new Electorate(majority, Quorum.of(next), self, selfStatus, this::standing, peers);
    joinedAt = Math.min(joinedAt, now);
    upSince = isJoining() ? upSince : Math.min(upSince, now);
    return departed;
  }

  private Peer add(Member member, long now) {
    Peer peer = new Peer(member, now);
    byId.put(peer.id, peer);
    // Once this node is up, no member moves to up before this node has seen it join.
    boolean isNew = peer.isJoining() && upSince <= now;
    if (hasProbation()) {
      peer.standing = isNew ? Standing.STARTING : Standing.READY;
    }
    if (isNew) {
      long excuse = terms.removalTime();
      peer.confirmation.excuse(now, excuse, terms.untilLastCall(excuse, size()));
    }
    return peer;
  }

  private void refresh(Peer peer, Member member, long now) {
    peer.onView(member);
    peer.link.setSuspected(view.unreachableFor(peer.id).contains(self), now);
  }

  /** Returns whether the strategy distinguishes standings. A static quorum has a fixed size. */
  boolean hasProbation() {
    return majority.isKeepMajority();
  }

  Standing standing() {
    return standing;
  }

  void setStanding(Standing next) {
    standing = next;
  }

  NodeId self() {
    return self;
  }

  /** Returns this node's start time on its wall clock. */
  long startedAt() {
    return startedAt;
  }

  @Nullable Peer peer(NodeId id) {
    return byId.get(id);
  }

  /** Returns the other members, from the lowest address to the highest. */
  List<Peer> peers() {
    return electorate.peers();
  }

  Electorate electorate() {
    return electorate;
  }

  Quorum quorum() {
    return electorate.quorum();
  }

  /**
   * Returns the highest value that a quorum for a lease reaches.
   *
   * @param excused the value up to which a member is ignored if its own value is lower
   * @param withoutArbiter the limit of the value that the members reach without the arbiter
   */
  long highest(
      ToLongFunction<Peer> value,
      ToLongFunction<Peer> excused,
      long ofArbiter,
      long withoutArbiter) {
    long ofMajority = quorum().needsMajority() ? electorate.highest(value, excused) : FOREVER;
    if (!needsArbiter()) {
      return ofMajority;
    }
    // A joining node runs no work, and its renewals do not count yet.
    long ofAll =
        possibleRevokers()
            .mapToLong(peer -> Math.max(value.applyAsLong(peer), excused.applyAsLong(peer)))
            .reduce(isJoining() && !isAlone() ? FOREVER : withoutArbiter, Math::min);
    return Math.min(ofMajority, Math.max(ofArbiter, ofAll));
  }

  /** Returns whether this node and its supporters are a quorum for a lease. */
  boolean support(Predicate<Peer> supporters, boolean arbiterSupports) {
    return (!quorum().needsMajority()
            || electorate.supportsSelf(peer -> Electorate.Stance.of(supporters.test(peer))))
        && (!needsArbiter()
            || arbiterSupports
            || (!isAlone() && possibleRevokers().allMatch(supporters)));
  }

  /** Returns whether the members can no longer confirm this node without the arbiter. */
  boolean isPastBound(long now) {
    return needsArbiter()
        && !isJoining()
        && now > arbiter.bound.at(Confirmation.Deadline.LAST_CALL);
  }

  /** Returns whether this node uses the arbiter, and no other member can revoke it. */
  boolean isAlone() {
    return needsArbiter() && possibleRevokers().findAny().isEmpty();
  }

  private boolean needsArbiter() {
    undismissed.removeIf(peer -> !peer.mayRevoke());
    return quorum().needsArbiter() || !undismissed.isEmpty();
  }

  private Stream<Peer> possibleRevokers() {
    return Stream.concat(peers().stream(), undismissed.stream()).filter(Peer::mayRevoke);
  }

  int size() {
    return electorate.size();
  }

  /** Returns whether this node has been a member. */
  boolean hasJoined() {
    return view.selfMember().isPresent();
  }

  long joinedAt() {
    return joinedAt;
  }

  /** Returns the time at which this node's join was complete. */
  long upSince() {
    return upSince;
  }

  /** Returns whether this node has yet to move to up. */
  boolean isJoining() {
    MemberStatus own = electorate.selfStatus();
    return own == MemberStatus.JOINING || own == MemberStatus.WEAKLY_UP;
  }

  /** Returns whether the strategy lets a majority remove members. */
  boolean isCountBased() {
    return majority.isCountBased();
  }

  /** Returns whether every member that excused this node as a new voter has stopped doing so. */
  boolean isCountedByAll(long now) {
    return now - upSince > terms.removalTime() * 51 / 50;
  }
}
