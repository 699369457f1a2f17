package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The links that were late within the last minute or two. The links of a node with packet loss fail
 * in turns, so only their history shows which end of a broken link is at fault.
 */
final class LinkHistory {

  private static final long PERIOD_MILLIS = 60_000;

  private final Map<NodeId, Map<NodeId, Long>> lateAt = new HashMap<>();
  private long cleanAt;

  void add(NodeId first, NodeId second, long now) {
    lateAt.computeIfAbsent(first, none -> new HashMap<>()).put(second, now);
    lateAt.computeIfAbsent(second, none -> new HashMap<>()).put(first, now);
  }

  void forgetOld(long now) {
    if (now >= cleanAt) {
      cleanAt = now + PERIOD_MILLIS;
      lateAt.values().forEach(links -> links.values().removeIf(at -> now - at > PERIOD_MILLIS));
      lateAt.values().removeIf(Map::isEmpty);
    }
  }

  /**
   * Returns the number of members with which a member has had a late link.
   *
   * @param remains excludes the removed members, which were themselves the cause of their links
   */
  int count(NodeId member, Predicate<NodeId> remains) {
    return (int) lateAt.getOrDefault(member, Map.of()).keySet().stream().filter(remains).count();
  }
}
