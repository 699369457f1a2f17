package io.actormesh.membership.formation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.membership.formation.FormationRule.Verdict;
import io.actormesh.membership.formation.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Applies {@link RosterRule} to the rounds of a node that has not joined.
 *
 * @param lost the live set of the nodes that an operator has declared lost on this node
 */
record RosterFormation(RosterKeeper keeper, Majority majority, Set<String> lost) {

  /** Returns the verdict that replaces that of {@link FormationRule}. */
  Verdict evaluate(Verdict usual, FormationCandidates candidates, Map<String, ProbeResult> nodes) {
    Optional<RosterRule> rule = rule(nodes);
    if (nodes.values().stream().anyMatch(node -> node.status() == NodeStatus.MEMBER)) {
      return usual;
    }
    Optional<Obstacle> problem = keeper.problem();
    if (problem.isPresent()) {
      // Only a former member knows that its settings are right, and may serve without a majority.
      boolean meshMayExist = usual instanceof Verdict.Wait wait && wait.meshMayExist();
      return new Verdict.Wait("the Lease is unavailable: " + problem.get().problem(), meshMayExist);
    }
    if (rule.isEmpty()) {
      return usual;
    }
    KnownMeshes known =
        new KnownMeshes(nodes, rule.get().lost(), node -> node.status() == NodeStatus.UNJOINED);
    return rule.get().evaluate(usual, known.anyCrashed() && known.hasQuorum(majority), candidates);
  }

  /** Returns the verdict {@code Form} only if this node has become the founder in the roster. */
  CompletionStage<Verdict> confirm(Verdict verdict, Map<String, ProbeResult> nodes) {
    return verdict instanceof Verdict.Form
        ? rule(nodes).map(keeper::found).orElse(completedFuture(verdict))
        : completedFuture(verdict);
  }

  private Optional<RosterRule> rule(Map<String, ProbeResult> nodes) {
    Set<String> declared = new HashSet<>(lost);
    KnownMeshes.declaredLost(nodes).forEach(declared::add);
    return keeper.rule(nodes, declared);
  }
}
