package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.FormationRule.Verdict;
import io.actormesh.membership.formation.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Decides whether a node with an arbiter may form a mesh, which requires a successful claim.
 *
 * @param onlyMethod whether the arbiter is the only discovery method. With another one, the mesh
 *     may have nodes that the arbiter does not list, so {@link FormationRule} must allow the claim
 * @param claim receives the probed addresses, and whether each has no member, if a claim is allowed
 */
record ArbiterRule(boolean onlyMethod, boolean formsNew, Consumer<Map<String, Boolean>> claim) {

  /**
   * Returns the next action.
   *
   * @param usual the verdict of {@link FormationRule}
   * @param problem the reason why the arbiter is unavailable, if it is
   */
  Verdict evaluate(
      Verdict usual,
      Map<String, ProbeResult> nodes,
      Optional<ArbiterStatus> status,
      Optional<String> problem) {
    if (usual instanceof Verdict.Join || !formsNew) {
      return usual;
    }
    if (status.filter(known -> known.own() == ArbiterRow.State.VOTER).isPresent()) {
      return new Verdict.Form();
    }
    if (!onlyMethod && !(usual instanceof Verdict.Form)) {
      return usual;
    }
    if (problem.isPresent() || status.isEmpty()) {
      // A node that knows nothing of the mesh may have a wrong URL, and must not become ready.
      boolean knowsMesh =
          status.isPresent() || nodes.values().stream().anyMatch(node -> !node.known().isEmpty());
      return new Verdict.Wait(
          problem
              .map(cause -> "the arbiter is unavailable: " + cause)
              .orElse("the arbiter has not replied yet"),
          knowsMesh && problem.isPresent());
    }
    Map<String, Boolean> vacant = new TreeMap<>();
    nodes.forEach(
        (address, node) ->
            vacant.put(
                address,
                node.status() == NodeStatus.ABSENT || node.status() == NodeStatus.UNJOINED));
    claim.accept(vacant);
    List<String> former =
        status.get().listed().stream()
            .filter(row -> row.state() != ArbiterRow.State.STARTING && !isForming(row.id(), nodes))
            .map(row -> row.id().address())
            .toList();
    return former.isEmpty()
        ? new Verdict.Wait("the arbiter selects the node that forms the mesh", false)
        : new Verdict.Wait("the arbiter lists members that may still hold leases: " + former, true);
  }

  /** Returns whether a process responds, and is only about to have a mesh that others can join. */
  private static boolean isForming(NodeId process, Map<String, ProbeResult> nodes) {
    ProbeResult node = nodes.get(process.address());
    Presence presence = node == null ? null : node.presence();
    return presence != null && presence.id().equals(process) && !presence.lacksMajority();
  }
}
