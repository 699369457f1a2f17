package io.actormesh.membership.lease;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The promises that other members have made to this node in return for a confirmation, and the
 * members that this node will never confirm again. Times are in milliseconds. This class is
 * thread-safe.
 */
final class Grants {

  /** The time after which a node that has revoked a member completes the removal itself. */
  static final long TAKEOVER_MILLIS = 5_000;

  private final Map<NodeId, Long> heldUntil = new HashMap<>();
  private final Set<NodeId> revoked = new HashSet<>();

  /** The time at which this node checks whether a member has died. */
  private final Map<NodeId, Long> checkAt = new HashMap<>();

  /**
   * Records a member's promise, and returns whether the member may be confirmed.
   *
   * @param witness whether this node should check the member if the promise expires
   */
  synchronized boolean confirm(NodeId member, long holdMillis, boolean witness, long now) {
    if (revoked.contains(member)) {
      return false;
    }
    long until = heldUntil.merge(member, now + holdMillis, Math::max);
    if (witness) {
      checkAt.put(member, until);
    } else {
      checkAt.remove(member);
    }
    return true;
  }

  /** Returns whether a member has stopped all work that this node's confirmations permitted. */
  synchronized boolean hasExpired(NodeId member, long now) {
    return now >= heldUntil.getOrDefault(member, now);
  }

  /** Refuses all further confirmations to a member, and returns whether the last has expired. */
  synchronized boolean revoke(NodeId member, long now) {
    if (revoked.add(member)) {
      checkAt.put(member, now + TAKEOVER_MILLIS);
    }
    return hasExpired(member, now);
  }

  synchronized boolean isRevoked(NodeId member) {
    return revoked.contains(member);
  }

  /** Schedules another check of a member, unless one is already scheduled. */
  synchronized void checkAgain(NodeId member, long at) {
    checkAt.putIfAbsent(member, at);
  }

  /** Returns the time of the next check, or {@link Confirmations#FOREVER} if there is none. */
  synchronized long nextCheckAt() {
    return checkAt.values().stream().min(Long::compare).orElse(Confirmations.FOREVER);
  }

  /** Removes and returns the members whose check is due, and forgets all former members. */
  synchronized List<NodeId> takeDue(MembershipView view, long now) {
    for (Set<NodeId> nodes : List.of(heldUntil.keySet(), revoked, checkAt.keySet())) {
      nodes.removeIf(node -> view.member(node).isEmpty());
    }
    List<NodeId> due =
        checkAt.entrySet().stream()
            .filter(check -> check.getValue() <= now)
            .map(Map.Entry::getKey)
            .toList();
    due.forEach(checkAt::remove);
    return due;
  }
}
