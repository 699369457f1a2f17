package io.actormesh.membership.formation.roster;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.roster.Roster.Entry;
import io.actormesh.membership.roster.Roster.Snapshot;
import io.actormesh.membership.roster.Roster.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from a roster and a round of probes whether a process may form a mesh, or continue one
 * without a majority. It may if no other recorded process can be a member of another one. It must
 * then replace exactly this version of the roster, so that only one of several candidates proceeds.
 *
 * @param nodes the probe results by address, including that of this node
 * @param lost the names or addresses of the nodes that an operator has declared lost
 */
record RosterRule(NodeId self, Snapshot roster, Map<String, ProbeResult> nodes, Set<String> lost) {

  /** Returns the reason not to form a mesh, if a recorded process may be a member of one. */
  Optional<Verdict> obstacle() {
    List<Entry> awaited = awaited(Set.of());
    if (awaited.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        awaited.stream().allMatch(this::isStarting)
            ? new Verdict.Wait(names(awaited) + " may be about to form the mesh", false)
            : new Verdict.Wait(describe(awaited), true));
  }

  /**
   * Returns whether this node may count toward a majority of restarted members. Survivors that
   * continue the mesh without a majority remove the entry of its predecessor first.
   */
  boolean hasVote() {
    return roster.entries().stream().anyMatch(entry -> entry.status() == Status.REPLACED);
  }

  /** Returns the recorded processes that may be members of a mesh, except for the given ones. */
  List<Entry> awaited(Set<NodeId> survivors) {
    return others()
        .filter(entry -> !survivors.contains(entry.process()) && !hasEnded(entry))
        .filter(entry -> !isUnjoined(entry) || entry.process().equals(roster.founder()))
        .toList();
  }

  /** Returns the processes that stay recorded when this node proceeds. */
  Set<NodeId> responding() {
    return others()
        .filter(entry -> responder(entry) != null)
        .map(Entry::process)
        .collect(Collectors.toSet());
  }

  /** Returns a clause that names the processes, and the command that declares them lost. */
  String describe(List<Entry> awaited) {
    String arguments =
        awaited.stream().map(this::argument).distinct().sorted().collect(Collectors.joining(" "));
    boolean shownAsRunning = awaited.stream().allMatch(entry -> entry.status() == Status.RUNNING);
    return "the former members "
        + names(awaited)
        + (shownAsRunning
            ? " do not respond, although Kubernetes shows their containers as running. This node waits until they respond or are shown as stopped. If their worker nodes have failed"
            : " do not respond, and Kubernetes cannot confirm that they have stopped, as after a force deletion. This node waits until they respond. If they have stopped")
        + ", forward this pod's admin port with kubectl port-forward, and run: meshctl lost "
        + arguments
        + " --yes";
  }

  /** Returns the address if a running node has the same name, as in a StatefulSet. */
  String argument(Entry entry) {
    return nodes.values().stream().anyMatch(node -> node.name().equals(entry.name()))
        ? entry.process().address()
        : entry.name();
  }

  private boolean hasEnded(Entry entry) {
    if (responder(entry) != null) {
      return false;
    }
    if (lost.contains(entry.name()) || lost.contains(entry.process().address())) {
      return true;
    }
    return switch (entry.status()) {
      case STOPPED, REPLACED -> true;
      // The pod is the same, so a process with its name has replaced the recorded one.
      case RUNNING ->
          nodes.values().stream()
              .anyMatch(node -> node.presence() != null && node.name().equals(entry.name()));
      case UNKNOWN -> isVacant(entry);
    };
  }

  private boolean isVacant(Entry entry) {
    ProbeResult node = nodes.get(entry.process().address());
    return node != null && (node.status() == NodeStatus.ABSENT || node.presence() != null);
  }

  /** Returns whether the process is a founder, or its restarted container has no node yet. */
  private boolean isStarting(Entry entry) {
    return isUnjoined(entry) || isVacant(entry);
  }

  private boolean isUnjoined(Entry entry) {
    ProbeResult node = responder(entry);
    return node != null && node.status() == NodeStatus.UNJOINED;
  }

  private @Nullable ProbeResult responder(Entry entry) {
    ProbeResult node = nodes.get(entry.process().address());
    Presence presence = node == null ? null : node.presence();
    return presence != null && presence.id().equals(entry.process()) ? node : null;
  }

  private Stream<Entry> others() {
    return roster.entries().stream().filter(entry -> !entry.process().equals(self));
  }

  private static List<String> names(List<Entry> entries) {
    return entries.stream().map(Entry::name).distinct().sorted().toList();
  }
}
