package io.actormesh.membership.formation.recovery;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.rule.KnownMeshes;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.quorum.Majority;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a member without a majority does. It applies the quorum of {@code FormationRule}
 * without a restart. Not thread-safe.
 *
 * <ol>
 *   <li>This node exits if it finds that the mesh has continued without it.
 *   <li>This node, the other survivors of its mesh and the restarted nodes must be a quorum of
 *       every member list that any of them has.
 *   <li>The restarted nodes have forgotten their confirmations, so those must have expired.
 *   <li>The restarted nodes must have saved a pledge, so that they lend their votes only once.
 *   <li>The established survivor with the lowest address then removes all members except the
 *       survivors.
 * </ol>
 */
public final class RecoveryRule {

  /** The next action of a member without a majority. */
  public sealed interface Verdict {

    record Wait() implements Verdict {}

    /** Request pledges in the next round. All other conditions are met. */
    record RequestPledges() implements Verdict {}

    record Remove(List<NodeId> missing) implements Verdict {}

    record Exit(String reason) implements Verdict {}
  }

  /** The time for a node to stop after its lease has expired. */
  private static final long STOP_MILLIS = 2_000;

  private final Majority majority;
  private final LeaseTerms terms;

  /** The time since which each process has responded to every round. */
  private final Map<NodeId, Long> seenSince = new HashMap<>();

  public RecoveryRule(Majority majority, LeaseTerms terms) {
    this.majority = majority;
    this.terms = terms;
  }

  /** Forgets all rounds, because this node has a majority. */
  public void reset() {
    seenSince.clear();
  }

  /**
   * Evaluates one round of probes.
   *
   * @param nodes the results by address, including {@code own}
   */
  public Verdict evaluate(
      ProbeResult own, Map<String, ProbeResult> nodes, Quorum quorum, long now) {
    Presence self = requireNonNull(own.presence());
    List<ProbeResult> responders =
        nodes.values().stream().filter(node -> node.presence() != null).toList();
    seenSince.keySet().retainAll(responders.stream().map(RecoveryRule::id).toList());
    responders.forEach(node -> seenSince.putIfAbsent(id(node), now));

    for (ProbeResult node : responders) {
      if (supersedes(node, own, now)) {
        return new Verdict.Exit(describeSuccessor(node, own));
      }
    }
    // No number of members can prove that the arbiter confirms nobody.
    if (!quorum.needsMajority() || nodes.values().stream().anyMatch(ProbeResult::admitsJoins)) {
      // The waits start again when the last lease has ended.
      seenSince.remove(self.id());
      return new Verdict.Wait();
    }
    List<NodeId> survivors =
        responders.stream().filter(node -> isSurvivor(node, self)).map(RecoveryRule::id).toList();
    List<NodeId> missing = self.members().stream().filter(id -> !survivors.contains(id)).toList();
    Optional<NodeId> candidate =
        responders.stream()
            .filter(node -> isSurvivor(node, self) && node.known().hasVoter(id(node).address()))
            .map(RecoveryRule::id)
            .min(Majority.NODES);
    Predicate<ProbeResult> counts = voters(self, nodes, now);
    if (missing.isEmpty()
        || !candidate.orElse(self.id()).equals(self.id())
        || !lists(nodes, counts).hasQuorum(majority)) {
      return new Verdict.Wait();
    }
    if (candidate.isEmpty()) {
      return new Verdict.Exit("all established members have stopped, and are forming a new mesh");
    }
    return lists(nodes, counts.and(node -> node.promised() || isSurvivor(node, self)))
            .hasQuorum(majority)
        ? new Verdict.Remove(missing)
        : new Verdict.RequestPledges();
  }

  /** Returns the test for the nodes whose votes this node may use now. */
  private Predicate<ProbeResult> voters(Presence self, Map<String, ProbeResult> nodes, long now) {
    Predicate<ProbeResult> present =
        node ->
            node.presence() != null
                && (node.status() == NodeStatus.UNJOINED || isSurvivor(node, self));
    List<String> absent = lists(nodes, present).missingAddresses().toList();
    boolean anyMayRun = !absent.stream().allMatch(address -> hasStopped(nodes.get(address)));
    // A firewall also refuses connections, so the usual hold time applies even then.
    long expiry =
        anyMayRun
            ? terms.longestHold() + STOP_MILLIS
            : absent.isEmpty() ? 0 : terms.hold(self.members().size(), false);
    // A node without a list cannot tell whether the silent nodes have continued the mesh.
    return present.and(
        node -> wasSeenBy(node, now - expiry) && !(anyMayRun && node.known().isEmpty()));
  }

  private static boolean hasStopped(@Nullable ProbeResult node) {
    return node != null
        && (node.status() == NodeStatus.ABSENT || node.status() == NodeStatus.UNJOINED);
  }

  private static KnownMeshes lists(Map<String, ProbeResult> nodes, Predicate<ProbeResult> counts) {
    return new KnownMeshes(
        nodes, KnownMeshes.declaredLost(nodes).collect(Collectors.toSet()), counts);
  }

  private boolean wasSeenBy(ProbeResult node, long time) {
    return seenSince.getOrDefault(id(node), Long.MAX_VALUE) <= time;
  }

  private static boolean isSurvivor(ProbeResult node, Presence self) {
    Presence other = node.presence();
    return other != null
        && other.members().contains(self.id())
        && self.members().contains(other.id());
  }

  /** Returns whether a node's mesh has continued without this node. A wrong result is safe. */
  private boolean supersedes(ProbeResult node, ProbeResult own, long now) {
    Presence other = requireNonNull(node.presence());
    List<NodeId> members = requireNonNull(own.presence()).members();
    if (node.status() != NodeStatus.MEMBER
        || !other.members().contains(other.id())
        || other.members().contains(id(own))) {
      return false;
    }
    // A member's standing arrives in its heartbeats, so it once had this node in its view.
    boolean knewThisNode =
        members.contains(other.id()) && own.known().hasVoter(other.id().address());
    // Until a node of the new mesh is ready, this node may be the only one that serves.
    boolean replaced =
        other.confirmed() && other.ready() && Collections.disjoint(members, other.members());
    if (knewThisNode || replaced) {
      return true;
    }
    // Otherwise, gossip may only be late. If not, one of two meshes must yield for either to
    // recover.
    Comparator<ProbeResult> age =
        Comparator.comparingLong((ProbeResult each) -> each.known().changedAt())
            .thenComparing(RecoveryRule::id);
    return wasSeenBy(node, now - terms.longestHold())
        && (other.confirmed() || age.compare(node, own) > 0);
  }

  private static String describeSuccessor(ProbeResult node, ProbeResult own) {
    String address = id(node).address();
    return node.clusterId().equals(own.clusterId())
        ? "the mesh of " + address + " has continued without it"
        : address
            + " has started a new mesh, which this node can join only after a restart. To prevent"
            + " this, list all nodes in the MESH_SEEDS of every node";
  }

  private static NodeId id(ProbeResult node) {
    return requireNonNull(node.presence()).id();
  }
}
