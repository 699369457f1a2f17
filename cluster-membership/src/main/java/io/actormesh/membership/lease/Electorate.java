package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The voters of one membership view, and the rule that decides whether some of them are a majority.
 *
 * <p>Another node's view can be one step ahead, so a group is a majority only if it is one however
 * the pending changes end. A member that is joining, leaving or down therefore counts against a
 * group that it does not support, and is ignored by a group that it supports. An exiting member is
 * always ignored, because all members have seen it leave.
 *
 * <p>A group that anyone opposes must include an established member that is up. In return, it is a
 * majority of any size if only starting members oppose it. See {@link Probation}.
 */
final class Electorate {

  /** The position of a voter. */
  enum Stance {
    FOR,
    ABSTAINS,
    AGAINST;

    static Stance of(boolean supports) {
      return supports ? FOR : AGAINST;
    }
  }

  private final Majority majority;
  private final Quorum quorum;
  private final int selfRank;
  private final MemberStatus selfStatus;
  private final Supplier<Standing> selfStanding;
  private final List<Peer> peers;
  private final boolean ignoresStarting;

  /** The statuses at the time of this view, in the order of {@link #peers}. */
  private final MemberStatus[] statuses;

  /** Whether no other member could have moved a joining member to up. */
  private final boolean isAlone;

  /**
   * Creates the voters of a view.
   *
   * @param peers the other members, in the order of {@link Majority#NODES}
   */
  Electorate(
      Majority majority,
      Quorum quorum,
      NodeId self,
      MemberStatus selfStatus,
      Supplier<Standing> selfStanding,
      List<Peer> peers) {
    this.majority = majority;
    this.quorum = quorum;
    this.selfStatus = selfStatus;
    this.selfStanding = selfStanding;
    this.peers = peers;
    // A leaving node may miss that a member has become established, because nobody waits for it.
    this.ignoresStarting = majority.isKeepMajority() && selfStatus == MemberStatus.UP;
    this.selfRank =
        (int) peers.stream().filter(peer -> Majority.NODES.compare(peer.id, self) < 0).count();
    this.statuses =
        peers.stream()
            .map(peer -> peer.hasExited() ? MemberStatus.EXITING : peer.status())
            .toArray(MemberStatus[]::new);
    this.isAlone = selfStatus == MemberStatus.UP && peers.stream().allMatch(Peer::isJoining);
  }

  /** Returns the members other than this node. */
  List<Peer> peers() {
    return peers;
  }

  /** Returns the number of members, including this node. */
  int size() {
    return peers.size() + 1;
  }

  /** Returns the members whose addresses precede that of this node. */
  List<Peer> predecessors() {
    return peers.subList(0, selfRank);
  }

  /** Returns the quorum of this view. The other methods count only the majority. */
  Quorum quorum() {
    return quorum;
  }

  MemberStatus selfStatus() {
    return selfStatus;
  }

  /** Returns whether this node and its supporters are a majority. */
  boolean supportsSelf(Function<Peer, Stance> stances) {
    if (!majority.isCountBased()) {
      return hasAnySupporter(stances);
    }
    // The founders of a mesh remain joining until it has Pekko's minimum number of members.
    boolean joining =
        (selfStatus == MemberStatus.JOINING || selfStatus == MemberStatus.WEAKLY_UP)
            && !peers.stream().allMatch(Peer::isJoining);
    return count(joining ? Stance.ABSTAINS : Stance.FOR, null, stances).survives();
  }

  /** Returns whether some members would be a majority while this node is leaving. */
  boolean survivesWithoutSelf(Predicate<Peer> group) {
    return count(Stance.ABSTAINS, null, peer -> Stance.of(group.test(peer))).survives();
  }

  /**
   * Returns whether the supporters of a removal are a majority, and leave none for the subject.
   *
   * @param own the stance of this node
   */
  boolean removes(Peer subject, Stance own, Function<Peer, Stance> stances) {
    Tally tally = count(effective(own, selfStatus), subject, stances);
    return tally.inFavor > 0 && tally.survives() && !tally.opponentsSurvive();
  }

  /**
   * Returns the highest value that this node's majority reaches: {@code FOREVER} if this node needs
   * no other member, and {@code NEVER} if it has no majority.
   *
   * @param excused the value up to which a member is ignored if its own value is lower
   */
  long highest(ToLongFunction<Peer> value, ToLongFunction<Peer> excused) {
    long[] candidates = new long[peers.size() + 1];
    for (int i = 0; i < peers.size(); i++) {
      candidates[i] = Math.max(value.applyAsLong(peers.get(i)), excused.applyAsLong(peers.get(i)));
    }
    candidates[peers.size()] = FOREVER;
    Arrays.sort(candidates);
    long result = NEVER;
    int low = 0;
    int high = peers.size();
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long bound = candidates[middle];
      if (supportsSelf(peer -> stance(bound, value.applyAsLong(peer), excused.applyAsLong(peer)))) {
        result = bound;
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return result;
  }

  /** Returns the lowest value that all members of some majority stay within. */
  long lowest(ToLongFunction<Peer> value) {
    return -highest(peer -> -value.applyAsLong(peer), peer -> NEVER);
  }

  private static Stance stance(long bound, long value, long excused) {
    if (value >= bound) {
      return Stance.FOR;
    }
    return excused >= bound ? Stance.ABSTAINS : Stance.AGAINST;
  }

  /** Applies to strategies without a majority, in which only a node that was paused must wait. */
  private boolean hasAnySupporter(Function<Peer, Stance> stances) {
    return peers.stream().anyMatch(peer -> stances.apply(peer) == Stance.FOR)
        || peers.stream()
            .filter(peer -> peer.status() == MemberStatus.UP && peer.member.reachable())
            .allMatch(peer -> stances.apply(peer) == Stance.ABSTAINS);
  }

  private Tally count(Stance own, @Nullable Peer subject, Function<Peer, Stance> stances) {
    Tally tally = new Tally();
    for (int i = 0; i <= peers.size(); i++) {
      if (i == selfRank) {
        tally.add(own, selfStatus, selfStanding.get());
      }
      if (i < peers.size() && !isAlone) {
        Peer peer = peers.get(i);
        // The subject counts itself as a voter whatever its status.
        tally.add(
            peer.equals(subject) ? Stance.AGAINST : effective(stances.apply(peer), statuses[i]),
            statuses[i],
            peer.standing);
      }
    }
    return tally;
  }

  private static Stance effective(Stance stance, MemberStatus status) {
    boolean counts =
        status == MemberStatus.UP || (status != MemberStatus.EXITING && stance == Stance.AGAINST);
    return counts ? stance : Stance.ABSTAINS;
  }

  /** The stances of the voters, which are added from the lowest address to the highest. */
  private final class Tally {
    int inFavor;
    int against;
    Stance ofLowest = Stance.ABSTAINS;
    boolean hasEstablishedSupporter = !majority.isKeepMajority();
    boolean onlyStartingAgainst = ignoresStarting;

    void add(Stance stance, MemberStatus status, Standing standing) {
      hasEstablishedSupporter |=
          stance == Stance.FOR && status == MemberStatus.UP && standing == Standing.ESTABLISHED;
      onlyStartingAgainst &= stance != Stance.AGAINST || standing == Standing.STARTING;
      inFavor += stance == Stance.FOR ? 1 : 0;
      against += stance == Stance.AGAINST ? 1 : 0;
      ofLowest = ofLowest == Stance.ABSTAINS ? stance : ofLowest;
    }

    boolean survives() {
      boolean outnumbers = majority.survives(inFavor, against, ofLowest == Stance.FOR);
      return against == 0
          ? outnumbers
          : hasEstablishedSupporter && (outnumbers || onlyStartingAgainst);
    }

    boolean opponentsSurvive() {
      return !onlyStartingAgainst
          && majority.survives(against, inFavor, ofLowest == Stance.AGAINST);
    }
  }
}
