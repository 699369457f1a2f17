package io.actormesh.membership.formation.rule;

import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node may form a new mesh. Forming a mesh is allowed only if no other mesh can
 * be running without this node's knowledge.
 *
 * <ol>
 *   <li>If a reachable node belongs to a mesh, this node joins that mesh, but only once the mesh
 *       has a majority. A minority may be obsolete, and must not grow into a second mesh.
 *   <li>Nodes that were still members when they stopped form a new mesh only if they are a majority
 *       of the previous mesh, because the other members cannot keep that mesh running without them.
 *       A node that failed to save its member list does not count.
 *   <li>Nodes that left their mesh gracefully, or never had a mesh, form a new mesh only if every
 *       seed node, discovered node and former member either responds or refuses the connection, and
 *       only with a {@link SeedMajority}.
 *   <li>Among the eligible nodes, the first in the list forms the mesh, and only after all other
 *       reachable nodes have promised to join it. A node gives its promise to one candidate at a
 *       time.
 * </ol>
 *
 * <p>The rule also waits long enough for the minority side of a partition to detect the partition
 * and shut down.
 */
public final class FormationRule {

  /** The next action for a node that has not joined yet. */
  public sealed interface Verdict {

    /** Join the mesh that the given nodes belong to. */
    record Join(List<String> members) implements Verdict {}

    /** Request promises from the other nodes. All other conditions for forming a mesh are met. */
    record RequestPromises() implements Verdict {}

    /** Form a new mesh. */
    record Form() implements Verdict {}

    /**
     * Wait and evaluate the rule again later.
     *
     * @param reason a human-readable explanation
     * @param meshMayExist whether a mesh may still be running, in which case the node waits
     *     indefinitely
     */
    record Wait(String reason, boolean meshMayExist) implements Verdict {}
  }

  private final Majority majority;
  private final boolean formsNew;
  private final Set<String> lost;
  private final Duration removalTime;

  /**
   * Creates a rule.
   *
   * @param formsNew whether this node may form a new mesh
   * @param lost the names or addresses of nodes that are permanently lost
   * @param removalTime the maximum time that the losing side of a partition takes to shut down
   */
  public FormationRule(
      Majority majority, boolean formsNew, Set<String> lost, Duration removalTime) {
    this.majority = majority;
    this.formsNew = formsNew;
    this.lost = Set.copyOf(lost);
    this.removalTime = removalTime;
  }

  /**
   * Applies the rule and returns the next action.
   *
   * @param self this node's cluster address
   * @param nodes the probe results of this node, the other candidates and the members of the
   *     previous mesh
   * @param stableFor how long the probe results have been unchanged
   */
  public Verdict evaluate(
      String self,
      FormationCandidates candidates,
      Map<String, ProbeResult> nodes,
      Duration stableFor) {
    List<String> members =
        nodes.keySet().stream()
            .filter(node -> hasStatus(NodeStatus.MEMBER, node, nodes))
            .sorted()
            .toList();
    if (!members.isEmpty()) {
      return joinOrWait(members, nodes);
    }
    Set<String> allLost =
        Stream.concat(lost.stream(), KnownMeshes.declaredLost(nodes)).collect(Collectors.toSet());
    KnownMeshes known =
        new KnownMeshes(nodes, allLost, node -> node.status() == NodeStatus.UNJOINED);
    if (!formsNew) {
      return new Verdict.Wait(
          "no existing mesh is reachable, and actormesh.discovery.forms-new is off",
          known.anyCrashed());
    }
    List<String> order = order(candidates, known);
    List<String> unaccountedFor = unaccountedFor(candidates, known, nodes, allLost);
    if (known.anyCrashed()) {
      if (!known.hasQuorum(majority)) {
        return new Verdict.Wait(
            JoinDiagnosis.noQuorum(known.missing(), known.outdatedNodes()), true);
      }
      if (!unaccountedFor.isEmpty() && stableFor.compareTo(removalTime) < 0) {
        return new Verdict.Wait(
            "the remaining nodes of the previous mesh may still be shutting down: "
                + unaccountedFor,
            true);
      }
    } else if (!unaccountedFor.isEmpty()) {
      return new Verdict.Wait(
          "these nodes do not respond and may belong to an existing mesh: " + unaccountedFor,
          !known.missing().isEmpty());
    } else if (!candidates.complete()) {
      return waitBecause(candidates.incompleteReason());
    } else if (order.contains(self)) {
      Optional<String> shortfall =
          new SeedMajority(self, nodes).shortfall(candidates.nodes(), allLost);
      if (shortfall.isPresent()) {
        return waitBecause(shortfall.get());
      }
    }
    return decideByPrecedence(self, candidates, order, nodes, stableFor);
  }

  private static Verdict joinOrWait(List<String> members, Map<String, ProbeResult> nodes) {
    if (nodes.values().stream().anyMatch(ProbeResult::admitsJoins)) {
      return new Verdict.Join(members);
    }
    boolean lasting =
        nodes.values().stream()
            .filter(node -> node.status() == NodeStatus.MEMBER)
            .map(ProbeResult::presence)
            .anyMatch(presence -> presence != null && presence.lacksMajority());
    List<String> missing = new KnownMeshes(nodes, Set.of(), ProbeResult::hasResponded).missing();
    String cause = missing.isEmpty() ? "" : " without " + missing;
    return new Verdict.Wait("the mesh of " + members + " has no majority" + cause, lasting);
  }

  private static Verdict decideByPrecedence(
      String self,
      FormationCandidates candidates,
      List<String> order,
      Map<String, ProbeResult> nodes,
      Duration stableFor) {
    int position = order.indexOf(self);
    if (position < 0) {
      return waitBecause(
          "this node is not in the list of nodes, so it can only join an existing mesh");
    }
    List<String> predecessors = order.subList(0, position);
    for (String predecessor : predecessors) {
      if (hasStatus(NodeStatus.UNJOINED, predecessor, nodes)) {
        return waitBecause(predecessor + " is expected to form the mesh");
      }
    }
    if (!predecessors.isEmpty() && stableFor.compareTo(candidates.seedTimeout()) < 0) {
      return waitBecause(predecessors + " may still start and form the mesh");
    }
    boolean promised =
        nodes.values().stream()
            .filter(result -> result.status() == NodeStatus.UNJOINED)
            .allMatch(ProbeResult::promised);
    return promised ? new Verdict.Form() : new Verdict.RequestPromises();
  }

  private static Verdict waitBecause(String reason) {
    return new Verdict.Wait(reason, false);
  }

  /**
   * Returns the nodes in the order in which they may form a mesh: the seed nodes or discovered
   * nodes first, then the members of the previous mesh.
   */
  private static List<String> order(FormationCandidates candidates, KnownMeshes known) {
    Set<String> order = new LinkedHashSet<>(candidates.nodes());
    known.addresses().forEach(order::add);
    known.returnedAddresses().forEach(order::add);
    return new ArrayList<>(order);
  }

  /** Returns the nodes whose state is unknown and that could therefore belong to a mesh. */
  private static List<String> unaccountedFor(
      FormationCandidates candidates,
      KnownMeshes known,
      Map<String, ProbeResult> nodes,
      Set<String> lost) {
    return Stream.concat(
            Stream.concat(candidates.nodes().stream(), known.missingAddresses())
                .filter(
                    node ->
                        !hasStatus(NodeStatus.UNJOINED, node, nodes)
                            && !hasStatus(NodeStatus.ABSENT, node, nodes)),
            candidates.unresolved().stream())
        .filter(node -> !lost.contains(node))
        .distinct()
        .toList();
  }

  /**
   * Returns whether the node has the given status. A node that has not been probed yet matches no
   * status.
   */
  private static boolean hasStatus(NodeStatus status, String node, Map<String, ProbeResult> nodes) {
    ProbeResult result = nodes.get(node);
    return result != null && result.status() == status;
  }
}
