package io.actormesh.membership.lease;

import static java.util.Comparator.comparingLong;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseTerms.Promise;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The confirmations of this node's membership that the other members have given, and the deadlines
 * that follow from them. Times are in milliseconds. This class is not thread-safe.
 */
final class Confirmations {

  static final long NEVER = Long.MIN_VALUE / 2;
  static final long FOREVER = Long.MAX_VALUE / 2;

  private record Confirmation(long requestedAt, long expiresAt, long stopsAt) {

    Confirmation merge(Confirmation other) {
      return new Confirmation(
          Math.max(requestedAt, other.requestedAt),
          Math.max(expiresAt, other.expiresAt),
          Math.max(stopsAt, other.stopsAt));
    }
  }

  private static final Confirmation NONE = new Confirmation(NEVER, NEVER, NEVER);

  private final Majority majority;
  private final long termMillis;
  private final boolean promises;
  private final Map<NodeId, Confirmation> latest = new HashMap<>();
  private long majorityUntil = NEVER;
  private boolean bound;

  /**
   * Creates an instance without confirmations.
   *
   * @param promises whether this node lets the others remove it early
   */
  Confirmations(Majority majority, LeaseTerms terms, boolean promises) {
    this.majority = majority;
    this.termMillis = terms.term().toMillis();
    this.promises = promises;
  }

  /**
   * Records that a member has confirmed this node's membership.
   *
   * @param requestedAt the time at which the request was sent. The time of the reply would be
   *     unsafe, because the confirmation may already be outdated on arrival
   */
  void add(NodeId confirmer, long requestedAt, Promise promise) {
    latest.merge(
        confirmer,
        new Confirmation(
            requestedAt, requestedAt + promise.termMillis(), requestedAt + promise.stopMillis()),
        Confirmation::merge);
  }

  /** Forgets the nodes that are no longer members, and updates {@link #isBound}. */
  void retain(MembershipView view) {
    latest.keySet().removeIf(node -> view.member(node).isEmpty());
    List<Member> up = others(view, MemberStatus.UP);
    bound =
        promises
            && !up.isEmpty()
            && (bound || up.stream().anyMatch(other -> latest.containsKey(other.id())));
  }

  /**
   * Returns whether this node must keep its promises, and may therefore ask for a witness. That
   * begins with the first confirmation, because a member that has just started responds slowly.
   */
  boolean isBound() {
    return bound;
  }

  /** Returns the request time of a member's latest confirmation, or {@link #NEVER}. */
  long requestedAt(NodeId confirmer) {
    return latest.getOrDefault(confirmer, NONE).requestedAt();
  }

  /**
   * Returns the time at which the valid confirmations no longer form a majority. A new member
   * raises the quorum but does not shorten a term, because it cannot make a removal happen sooner.
   */
  long majorityExpiresAt(MembershipView view, long now) {
    long expiry = Math.max(majorityUntil, currentMajorityExpiresAt(view, now));
    if (view.selfMember().filter(self -> self.status() == MemberStatus.UP).isPresent()) {
      majorityUntil = expiry;
    }
    return expiry;
  }

  private long currentMajorityExpiresAt(MembershipView view, long now) {
    List<Member> others = new ArrayList<>(others(view, MemberStatus.UP));
    if (others.isEmpty()
        || (!majority.isCountBased() && others.stream().noneMatch(Member::reachable))) {
      return now + termMillis;
    }
    others.sort(comparingLong((Member other) -> requestedAt(other.id())).reversed());
    int needed = majority.neededOf(view.self(), others);
    if (needed > others.size()) {
      return NEVER;
    }
    return requestedAt(others.get(Math.max(1, needed) - 1).id()) + termMillis;
  }

  /** Returns the time after which this node has promised to start no more work. */
  long promiseExpiresAt(MembershipView view) {
    return promised(view, Confirmation::expiresAt);
  }

  /** Returns the time at which this node has promised to stop its running work. */
  long promiseStopsAt(MembershipView view) {
    return promised(view, Confirmation::stopsAt);
  }

  /**
   * Returns the latest deadline among the confirmations, because an early removal waits for every
   * member. A joining member does not count, since the others may not know it yet.
   */
  private long promised(MembershipView view, ToLongFunction<Confirmation> deadline) {
    List<Member> up = others(view, MemberStatus.UP);
    if (!bound || up.isEmpty() || view.members().size() <= EarlyRemoval.MIN_VOTERS) {
      return FOREVER;
    }
    long result = NEVER;
    for (List<Member> members : List.of(up, others(view, MemberStatus.LEAVING))) {
      for (Member member : members) {
        result = Math.max(result, deadline.applyAsLong(latest.getOrDefault(member.id(), NONE)));
      }
    }
    return result;
  }

  private static List<Member> others(MembershipView view, MemberStatus status) {
    return view.members().stream()
        .filter(other -> other.status() == status && !other.id().equals(view.self()))
        .toList();
  }
}
