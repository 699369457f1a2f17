package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.Confirmations.NEVER;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseTerms.Promise;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the members from which to request confirmations. Asking every member each time would take
 * a number of messages that grows with the square of the mesh size. One member, the witness, renews
 * the short promise. A majority and one spare member renew the longer term. Times are in
 * milliseconds. This class is not thread-safe.
 */
final class Renewals {

  /** The number of members that are asked at a time while the witness does not respond. */
  private static final int SUBSTITUTES = 3;

  /** The interval between majority renewals per member, which keeps the message rate constant. */
  private static final long MILLIS_PER_MEMBER = 200;

  /** The time for which a slow response affects the promises. */
  private static final long ROUND_TRIP_MEMORY_MILLIS = 10_000;

  private final Majority majority;
  private final Confirmations confirmations;
  private final long termMillis;
  private final Map<NodeId, Long> askedAt = new HashMap<>();
  private final Map<NodeId, Long> waitingSince = new HashMap<>();
  private @Nullable NodeId witness;
  private long witnessedAt = NEVER;
  private long roundTripMillis;
  private long roundTripAt = NEVER;

  Renewals(Majority majority, LeaseTerms terms, Confirmations confirmations) {
    this.majority = majority;
    this.confirmations = confirmations;
    this.termMillis = terms.term().toMillis();
    // The first promises are long, because the speed of the other members is still unknown.
    this.roundTripMillis = termMillis;
  }

  /** Returns the longest recent time between a request and its confirmation. */
  long roundTripMillis() {
    return roundTripMillis;
  }

  /** Records a confirmation. The first member to confirm as a witness becomes the witness. */
  void onConfirmed(NodeId confirmer, boolean asWitness, long requestedAt, long now) {
    waitingSince.remove(confirmer);
    if (asWitness && requestedAt > witnessedAt) {
      witness = confirmer;
      witnessedAt = requestedAt;
    }
    if (now - requestedAt >= roundTripMillis || now - roundTripAt > ROUND_TRIP_MEMORY_MILLIS) {
      roundTripMillis = now - requestedAt;
      roundTripAt = now;
    }
  }

  /** Returns the members to ask now, each with whether it is asked as a witness. */
  Map<NodeId, Boolean> due(MembershipView view, Promise promise, long now) {
    askedAt.keySet().removeIf(node -> view.member(node).isEmpty());
    waitingSince.keySet().retainAll(askedAt.keySet());
    witness = confirmations.isBound() ? witness : null;
    List<Member> others = others(view);
    Map<NodeId, Boolean> due = new LinkedHashMap<>();
    if (confirmations.isBound()) {
      witnesses(others, promise, now).forEach(node -> due.put(node, true));
    }
    voters(view, others, now).forEach(node -> due.putIfAbsent(node, node.equals(witness)));
    for (NodeId node : due.keySet()) {
      askedAt.put(node, now);
      waitingSince.putIfAbsent(node, now);
    }
    return due;
  }

  private List<NodeId> witnesses(List<Member> others, Promise promise, long now) {
    // The intervals are a little shorter than a third and a half, because the checks are late.
    long interval = promise.termMillis() * 3 / 10;
    List<NodeId> eligible =
        others.stream()
            .filter(other -> other.reachable() && other.status() == MemberStatus.UP)
            .map(Member::id)
            .toList();
    if (witness != null && eligible.contains(witness) && now - witnessedAt < interval * 3 / 2) {
      return now - askedAt(witness) >= interval ? List.of(witness) : List.of();
    }
    return eligible.stream()
        .filter(node -> now - askedAt(node) >= interval / 2)
        .sorted(comparingLong(this::askedAt))
        .limit(SUBSTITUTES)
        .toList();
  }

  /**
   * Returns the members to ask for the majority. Joining members count toward the size of the
   * cluster, because they raise the quorum as soon as they are up.
   */
  private List<NodeId> voters(MembershipView view, List<Member> others, long now) {
    int size = view.members().size();
    long interval = Math.max(termMillis / 5, Math.min(termMillis / 2, size * MILLIS_PER_MEMBER));
    List<Member> ranked = new ArrayList<>(others);
    ranked.sort(
        comparing((Member other) -> !other.reachable() || isOverdue(other.id(), now))
            .thenComparing(other -> other.status() != MemberStatus.UP));
    int selected = majority.neededOf(view.self(), ranked) + 1;
    List<NodeId> due = new ArrayList<>();
    for (int rank = 0; rank < ranked.size(); rank++) {
      NodeId node = ranked.get(rank).id();
      // A new member often refuses the first request, because it does not know this node yet.
      boolean isNew = ranked.get(rank).reachable() && confirmations.requestedAt(node) == NEVER;
      long wait = isNew && rank < selected ? size * MILLIS_PER_MEMBER / 10 : interval;
      // Members that have not responded are also asked, so that they are used again on recovery.
      if ((rank < selected || waitingSince.containsKey(node)) && now - askedAt(node) >= wait) {
        due.add(node);
      }
    }
    return due;
  }

  private boolean isOverdue(NodeId node, long now) {
    return now - waitingSince.getOrDefault(node, now)
        > Math.max(termMillis / 10, 2 * roundTripMillis);
  }

  private long askedAt(NodeId node) {
    return askedAt.getOrDefault(node, NEVER);
  }

  /** Returns the other members, starting after this node, so that the load spreads evenly. */
  private static List<Member> others(MembershipView view) {
    NodeId self = view.self();
    return view.members().stream()
        .filter(other -> !other.id().equals(self) && other.status() != MemberStatus.DOWN)
        .sorted(comparing(other -> other.id().compareTo(self) < 0))
        .toList();
  }
}
