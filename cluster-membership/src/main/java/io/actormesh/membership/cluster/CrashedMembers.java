package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which unreachable members have crashed.
 *
 * <p>A member counts as crashed once it has been continuously unreachable and absent from gossip
 * for {@code stable-after}, provided that a majority has seen the latest gossip. That condition is
 * direct evidence, so the time need not grow with the cluster. Each member has a separate timer,
 * which the crash of another member does not restart. If any of these members becomes reachable
 * again, all timers restart, because the cause was probably the network or an overloaded machine,
 * and the other members may recover too.
 *
 * <p>A member that is marked as unreachable but still takes part in gossip is indirectly connected.
 * Such members are never reported here and are left to the split brain resolver. This class is not
 * thread-safe.
 */
final class CrashedMembers {

  private final Majority majority;
  private final long stableAfterMillis;
  private final Map<NodeId, Long> absentSince = new HashMap<>();

  CrashedMembers(Majority majority, Duration stableAfter) {
    this.majority = majority;
    this.stableAfterMillis = stableAfter.toMillis();
  }

  /**
   * Updates the timers from the given view and returns the members that can be removed.
   *
   * @param gossiping the addresses of the members that have seen the latest cluster state
   * @param nowMillis a monotonic time that does not advance while this process is paused
   */
  List<NodeId> removable(MembershipView view, Set<String> gossiping, long nowMillis) {
    Set<NodeId> absent =
        view.members().stream()
            .filter(CrashedMembers::isSuspect)
            .map(Member::id)
            .filter(id -> !id.equals(view.self()) && !gossiping.contains(id.address()))
            .collect(Collectors.toSet());
    if (absentSince.keySet().stream().anyMatch(id -> isReachableAgain(id, view))) {
      absentSince.clear();
    }
    absentSince.keySet().retainAll(absent);
    absent.forEach(id -> absentSince.putIfAbsent(id, nowMillis));
    if (absent.isEmpty()
        || !majority.isCountBased()
        || !majority.hasCertainMajority(view, gossiping::contains)) {
      return List.of();
    }
    return absent.stream()
        .filter(id -> nowMillis - absentSince.getOrDefault(id, nowMillis) >= stableAfterMillis)
        .sorted()
        .toList();
  }

  /** Returns whether any timer is running. */
  boolean hasTimers() {
    return !absentSince.isEmpty();
  }

  private static boolean isReachableAgain(NodeId id, MembershipView view) {
    return view.member(id).filter(Member::reachable).isPresent();
  }

  /** Returns whether the member is unreachable and neither down nor exiting. */
  private static boolean isSuspect(Member member) {
    return !member.reachable()
        && member.status() != MemberStatus.DOWN
        && member.status() != MemberStatus.EXITING;
  }
}
