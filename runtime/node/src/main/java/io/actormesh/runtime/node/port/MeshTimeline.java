package io.actormesh.runtime.node.port;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.admin.NodeEvent;
import io.actormesh.runtime.check.LostNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A bounded history of node events: joins, departures and state changes. Thread-safe. */
final class MeshTimeline {

  private static final int MAX_EVENTS = 500;
  private static final String LEAVING = "draining";

  private final Deque<NodeEvent> events = new ArrayDeque<>();
  private final Map<NodeId, NodeEvent> latest = new HashMap<>();

  /** The services of each member, which are kept because its registry entry disappears first. */
  private final Map<NodeId, Set<String>> services = new HashMap<>();

  /** The lost nodes by name, oldest first. */
  private final Map<String, LostNode> lost = new LinkedHashMap<>();

  private long version;

  /** Records an event for each node whose state has changed since the previous update. */
  synchronized void update(MembershipView members, RegistrySnapshot registry, Instant now) {
    // Two threads report changes. A late view would record a new member as lost.
    if (members.version() < version) {
      return;
    }
    version = members.version();
    for (Member member : members.members()) {
      Optional<NodeEntry> entry = registry.entry(member.id());
      String name =
          entry
              .map(nodeEntry -> nodeEntry.node().name())
              .orElseGet(() -> lastKnownName(member.id()));
      entry.ifPresent(nodeEntry -> services.put(member.id(), nodeEntry.services().keySet()));
      recordEvent(member.id(), name, state(member, entry), now);
    }
    for (NodeId id : List.copyOf(latest.keySet())) {
      NodeEvent previous = latest.get(id);
      if (previous != null && members.member(id).isEmpty()) {
        boolean drained = previous.state().equals(LEAVING);
        recordEvent(id, previous.node(), drained ? "left" : "lost", now);
        latest.remove(id);
        Set<String> hosted = requireNonNullElse(services.remove(id), Set.of());
        if (!drained) {
          recordLoss(
              previous.node(),
              new LostNode(now.truncatedTo(ChronoUnit.SECONDS), Set.copyOf(hosted)));
        }
      }
    }
  }

  private void recordLoss(String name, LostNode node) {
    lost.remove(name);
    lost.put(name, node);
    if (lost.size() > MAX_EVENTS) {
      lost.remove(lost.keySet().iterator().next());
    }
  }

  synchronized Map<String, LostNode> lostNodes() {
    return Map.copyOf(lost);
  }

  /** Returns the events in time order. A renamed event keeps its time, but not its position. */
  synchronized List<NodeEvent> events() {
    return events.stream()
        .sorted(Comparator.comparing(event -> Instant.parse(event.at())))
        .toList();
  }

  /**
   * Returns the last known name of a node, or its address if no name is known. The name is taken
   * from the node's latest event, because a crashed node disappears from the registry before it is
   * removed from the cluster.
   */
  private String lastKnownName(NodeId id) {
    NodeEvent previous = latest.get(id);
    return previous == null ? id.address() : previous.node();
  }

  private void recordEvent(NodeId id, String name, String state, Instant now) {
    NodeEvent previous = latest.get(id);
    String timestamp = now.toString();
    if (previous != null && previous.state().equals(state)) {
      if (previous.node().equals(name)) {
        return;
      }
      // Only the node's name has changed, so replace the event and keep its timestamp.
      timestamp = previous.at();
      events.remove(previous);
    }
    String incarnation = Long.toHexString(id.incarnation());
    NodeEvent event = new NodeEvent(timestamp, name, id.address(), incarnation, state);
    latest.put(id, event);
    events.addLast(event);
    if (events.size() > MAX_EVENTS) {
      events.removeFirst();
    }
  }

  private static String state(Member member, Optional<NodeEntry> entry) {
    // A node that has finished its drain can stop responding before the others remove it.
    if (member.status() == MemberStatus.EXITING) {
      return LEAVING;
    }
    if (!member.reachable() || member.status() == MemberStatus.DOWN) {
      return "unreachable";
    }
    if (!member.status().isActive()) {
      return LEAVING;
    }
    return entry
        .map(
            nodeEntry ->
                switch (nodeEntry.state()) {
                  case READY -> "ready";
                  case STARTING -> "joining";
                  case DRAINING -> LEAVING;
                })
        .orElse("joining");
  }
}
