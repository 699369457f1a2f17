package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The state of a majority lease: computes from members and their answers whether a node holds it.
 *
 * <ul>
 *   <li>HELD: a majority has said within the last {@code term} that this node is a member, it
 *       reaches a majority, and no member has lost contact with it.
 *   <li>LOST: one of these has not been so for {@code doubt}.
 *   <li>REMOVED: it is no member any more. That is final.
 * </ul>
 *
 * <p>A member that another one has lost contact with may be removed though it reaches a majority.
 * Not thread-safe; time is an argument.
 */
final class LeaseState {

  /** Where the lease stands. */
  enum Standing {
    HELD,
    LOST,
    REMOVED
  }

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final Majority majority;
  private final long termMillis;
  private final long doubtMillis;
  private final Map<NodeId, Long> confirmedAt = new HashMap<>();
  private Standing standing = Standing.HELD;
  private boolean member;
  private long soundAt;

  LeaseState(Majority majority, LeaseTerms terms, long awakeMillis) {
    this.majority = majority;
    this.termMillis = terms.term().toMillis();
    this.doubtMillis = terms.doubt().toMillis();
    this.soundAt = awakeMillis;
  }

  /**
   * A member has said that this node is one.
   *
   * @param askedMillis when it was asked: it may have been so no longer when it was answered
   */
  void confirmed(NodeId by, long askedMillis) {
    confirmedAt.merge(by, askedMillis, Math::max);
  }

  /**
   * Whether a member is to be asked without delay. One that has just joined may be part of the
   * majority as soon as it is up, and the lease would be lost before its turn came.
   */
  boolean isNew(Member other) {
    return other.reachable() && !confirmedAt.containsKey(other.id());
  }

  /**
   * Looks at the members once more; to be called several times within {@code doubt}.
   *
   * @param awake the time that the process has not stood still: after a pause it doubts from when
   *     it wakes, and has as long to learn whether it is still a member
   */
  Standing look(MembershipView view, long now, long awake) {
    MemberStatus status = view.selfMember().map(Member::status).orElse(MemberStatus.DOWN);
    member |= status != MemberStatus.DOWN;
    if (member && status == MemberStatus.DOWN) {
      standing = Standing.REMOVED;
    }
    if (standing == Standing.REMOVED) {
      return standing;
    }
    confirmedAt.keySet().removeIf(node -> view.member(node).isEmpty());
    boolean sound =
        majority.held(view)
            && view.unreachableFor(view.self()).isEmpty()
            && now - until(view, now) <= 0;
    if (sound) {
      soundAt = awake;
      standing = Standing.HELD;
    } else if (awake - soundAt >= doubtMillis) {
      standing = Standing.LOST;
    }
    return standing;
  }

  /** Until when the word of a majority holds. */
  long until(MembershipView view, long now) {
    List<Member> others =
        view.members().stream()
            .filter(other -> !other.id().equals(view.self()))
            .filter(other -> other.status() == MemberStatus.UP)
            .toList();
    if (others.isEmpty()
        || (!majority.countable() && others.stream().noneMatch(Member::reachable))) {
      return now + termMillis;
    }
    for (long since : new TreeSet<>(confirmedAt.values()).descendingSet()) {
      if (enough(view, others, since)) {
        return since + termMillis;
      }
    }
    return NEVER;
  }

  private boolean enough(MembershipView view, List<Member> others, long since) {
    List<String> silent =
        others.stream()
            .filter(other -> confirmedAt.getOrDefault(other.id(), NEVER) - since < 0)
            .map(other -> other.id().address())
            .toList();
    if (!majority.countable()) {
      return silent.size() < others.size();
    }
    List<String> confirming =
        new ArrayList<>(
            others.stream()
                .map(other -> other.id().address())
                .filter(address -> !silent.contains(address))
                .toList());
    confirming.add(view.self().address());
    return majority.goesOn(confirming, silent);
  }
}
