package io.actormesh.membership.formation.roster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.KnownMeshes;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.roster.Roster.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Applies {@link RosterRule} to the rounds of a node that has not joined.
 *
 * @param lost the live set of the nodes that an operator has declared lost on this node
 */
public record RosterFormation(RosterKeeper keeper, Majority majority, Set<String> lost) {

  /**
   * Returns the next action, or empty if the saved member lists decide as they do without a roster.
   *
   * @param formationRule applies {@code FormationRule} to probe results
   */
  public Optional<Verdict> evaluate(
      Map<String, ProbeResult> nodes, Function<Map<String, ProbeResult>, Verdict> formationRule) {
    if (nodes.values().stream().anyMatch(node -> node.status() == NodeStatus.MEMBER)) {
      return formationRule.apply(nodes) instanceof Verdict.Wait wait && wait.meshMayExist()
          ? rule(nodes).flatMap(RosterFormation::describeMissingMembers)
          : Optional.empty();
    }
    Optional<Obstacle> problem = keeper.problem();
    if (problem.isPresent()) {
      // Only a former member knows that its settings are right, and may serve without a majority.
      boolean meshMayExist =
          formationRule.apply(nodes) instanceof Verdict.Wait wait && wait.meshMayExist();
      return Optional.of(
          new Verdict.Wait("the Lease is unavailable: " + problem.get().problem(), meshMayExist));
    }
    return rule(nodes).flatMap(rule -> evaluate(rule, formationRule));
  }

  private Optional<Verdict> evaluate(
      RosterRule rule, Function<Map<String, ProbeResult>, Verdict> formationRule) {
    Optional<Verdict> obstacle = rule.obstacle();
    if (obstacle.isEmpty()) {
      // The roster supersedes the saved lists. The other conditions cover the pods that it does not
      // record, because they lack the label or have another one.
      Map<String, ProbeResult> withoutLists = new HashMap<>(rule.nodes());
      withoutLists.replaceAll(
          (address, node) ->
              new ProbeResult(node.status(), node.name(), KnownMesh.NONE, node.promised()));
      return Optional.of(formationRule.apply(withoutLists));
    }
    KnownMeshes known =
        new KnownMeshes(rule.nodes(), rule.lost(), node -> node.status() == NodeStatus.UNJOINED);
    return rule.hasVote() && known.anyCrashed() && known.hasQuorum(majority)
        ? Optional.empty()
        : obstacle;
  }

  /** Names the command that lets the survivors of a mesh without a majority continue. */
  private static Optional<Verdict> describeMissingMembers(RosterRule rule) {
    List<Entry> awaited = rule.awaited(rule.responding());
    return awaited.isEmpty()
        ? Optional.empty()
        : Optional.of(new Verdict.Wait(rule.describe(awaited), true));
  }

  /** Returns the verdict {@code Form} only if this node has become the founder in the roster. */
  public CompletionStage<Verdict> confirm(Verdict verdict, Map<String, ProbeResult> nodes) {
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
