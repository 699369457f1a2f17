package io.actormesh.membership.formation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.FormationRule.Verdict;
import io.actormesh.membership.formation.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides whether a node with an arbiter may form a mesh, which requires a successful claim.
 *
 * @param onlyMethod whether the arbiter is the only discovery method. With another one, the mesh
 *     may have nodes that the arbiter does not list, so {@link FormationRule} must allow the claim
 * @param replacesSilentNodes whether a claim may take several silent processes for dead
 * @param lost the live set of the addresses that an operator has declared lost
 * @param otherMeshes supplies the reason to wait for another mesh on the database, if there is one
 * @param claim receives the probed addresses, and whether each has no member, if a claim is allowed
 */
record ArbiterRule(
    boolean onlyMethod,
    boolean formsNew,
    boolean replacesSilentNodes,
    UnreachedVoters unreached,
    Set<String> lost,
    Supplier<Optional<Verdict>> otherMeshes,
    Consumer<Map<String, Boolean>> claim) {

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
    // A later renewal disproves a declaration, which must not apply to the next pause of that node.
    unreached.running().forEach(lost::remove);
    List<String> seenAlive = withoutLost(unreached.seenAlive());
    if (!seenAlive.isEmpty()) {
      return new Verdict.Wait(JoinDiagnosis.outsider(seenAlive), true);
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
    List<String> silent = withoutLost(mayConfirmEachOther(status.get(), nodes));
    if (!replacesSilentNodes && silent.size() > 1) {
      return new Verdict.Wait(JoinDiagnosis.severalSilent(silent), true);
    }
    return otherMeshes.get().orElseGet(() -> claim(status.get(), nodes));
  }

  private Verdict claim(ArbiterStatus status, Map<String, ProbeResult> nodes) {
    Map<String, Boolean> vacant = new TreeMap<>();
    nodes.forEach((address, node) -> vacant.put(address, isVacant(node)));
    claim.accept(vacant);
    List<String> former =
        status.listed().stream()
            .filter(row -> row.state() != ArbiterRow.State.STARTING && !isForming(row.id(), nodes))
            .map(row -> row.id().address())
            .toList();
    if (former.isEmpty()) {
      return new Verdict.Wait("the arbiter selects the node that forms the mesh", false);
    }
    if (status.renewing().keySet().stream().noneMatch(id -> former.contains(id.address()))
        && former.stream().allMatch(address -> vacant.getOrDefault(address, false))) {
      // The claim succeeds within seconds, so a start without a majority would only fail calls.
      return new Verdict.Wait(
          "the leases of former processes at " + former + " expire within a few seconds", false);
    }
    return new Verdict.Wait(
        "the arbiter lists members that may still hold leases: " + former, true);
  }

  /** Returns the addresses that an operator can declare lost. */
  List<String> awaited(ArbiterStatus status, Map<String, ProbeResult> nodes) {
    Set<String> all = new TreeSet<>(unreached.seenAlive());
    all.addAll(mayConfirmEachOther(status, nodes));
    return List.copyOf(all);
  }

  /** Includes starting processes, because one may have joined since its last renewal. */
  private static List<String> mayConfirmEachOther(
      ArbiterStatus status, Map<String, ProbeResult> nodes) {
    if (status.listed().stream().noneMatch(row -> row.state().blocksClaim())) {
      return List.of();
    }
    return status.listed().stream()
        .map(row -> row.id().address())
        .filter(
            address ->
                !isVacant(nodes.getOrDefault(address, ProbeResult.of(NodeStatus.UNREACHABLE))))
        .distinct()
        .sorted()
        .toList();
  }

  private List<String> withoutLost(List<String> addresses) {
    return addresses.stream().filter(address -> !lost.contains(address)).toList();
  }

  private static boolean isVacant(ProbeResult node) {
    return node.status() == NodeStatus.ABSENT || node.status() == NodeStatus.UNJOINED;
  }

  /** Returns whether a process responds, and is only about to have a mesh that others can join. */
  private static boolean isForming(NodeId process, Map<String, ProbeResult> nodes) {
    ProbeResult node = nodes.get(process.address());
    Presence presence = node == null ? null : node.presence();
    return presence != null && presence.id().equals(process) && !presence.lacksMajority();
  }
}
