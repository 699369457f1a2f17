package io.actormesh.membership.formation;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.formation.arbiter.DatabaseCheck.Outcome;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.ForeignNodes;
import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.roster.Roster;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rounds of probes to the listed nodes, the former members and the guests. Thread-safe. */
final class ProbeRounds {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(FormationDecider.class);

  /** The time after which a node counts as unresponsive in the current round of probes. */
  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(3);

  private final String self;
  private final FormationDecider decider;
  private final NodeProbe probe;
  private final Timers timers;
  private final Set<String> loggedForeignNodes = ConcurrentHashMap.newKeySet();
  private volatile Map<String, ProbeResult> lastResults = Map.of();
  private volatile Set<String> withOtherDatabase = Set.of();

  ProbeRounds(String self, FormationDecider decider, NodeProbe probe, Timers timers) {
    this.self = self;
    this.decider = decider;
    this.probe = probe;
    this.timers = timers;
  }

  Map<String, ProbeResult> lastResults() {
    return lastResults;
  }

  /** Records a round, and returns its results with the nodes of other clusters as absent. */
  Map<String, ProbeResult> record(
      Map<String, ProbeResult> received, FormationCandidates candidates) {
    Map<String, ProbeResult> results = hideForeignNodes(received, candidates);
    Set<String> notAdmitted = new HashSet<>();
    received.forEach(
        (node, result) -> {
          if (!result.equals(results.get(node))) {
            logForeign(
                node,
                "a former member had this address, but it now belongs to a node of another cluster");
          }
          Outcome outcome = compareDatabases(node, requireNonNull(results.get(node)), candidates);
          if (outcome == Outcome.FOREIGN) {
            results.put(node, ProbeResult.of(NodeStatus.ABSENT));
            logForeign(
                node, "it has another database than this node, whose database may be a copy");
          }
          if (!outcome.admits()) {
            notAdmitted.add(node);
          }
        });
    withOtherDatabase = notAdmitted;
    lastResults = results;
    return results;
  }

  /** Returns the last results, without the nodes that may not become guests. */
  Map<String, ProbeResult> admittedResults() {
    Map<String, ProbeResult> admitted = new HashMap<>(lastResults);
    admitted.replaceAll(
        (node, result) ->
            withOtherDatabase.contains(node) ? ProbeResult.of(NodeStatus.ABSENT) : result);
    return admitted;
  }

  private Outcome compareDatabases(
      String node, ProbeResult result, FormationCandidates candidates) {
    return node.equals(self)
        ? Outcome.ACCEPTED
        : decider.admission().databases.onResult(node, result, candidates.nodes().contains(node));
  }

  private void logForeign(String node, String reason) {
    if (loggedForeignNodes.add(node)) {
      LOG.warn("Ignoring {}: {}", node, reason);
    }
  }

  /** Probes all known nodes, which takes 3 s if one is silent. */
  CompletionStage<Map<String, ProbeResult>> probeAll(
      FormationCandidates candidates, boolean requestPromises) {
    boolean promised = requestPromises && decider.promise(self);
    Map<String, CompletionStage<ProbeResult>> probes = new HashMap<>();
    probes.put(self, CompletableFuture.completedFuture(decider.ownResult(promised)));
    for (String node : nodesToProbe(candidates)) {
      // A promise would keep a node of another mesh from forming that mesh.
      boolean needsPromise =
          promised && (candidates.nodes().contains(node) || !withOtherDatabase.contains(node));
      probes.computeIfAbsent(node, target -> probe(target, needsPromise ? self : null, candidates));
    }
    CompletionStage<Map<String, ProbeResult>> all =
        CompletableFuture.completedFuture(new HashMap<>());
    for (Map.Entry<String, CompletionStage<ProbeResult>> probeEntry : probes.entrySet()) {
      all =
          all.thenCombine(
              probeEntry.getValue(),
              (results, result) -> {
                results.put(probeEntry.getKey(), result);
                return results;
              });
    }
    return all;
  }

  /** Probes a node for one round. A reply that is too late for the round still starts the join. */
  private CompletionStage<ProbeResult> probe(
      String node, @Nullable String candidate, FormationCandidates candidates) {
    decider.state().unreached.onProbe(node, timers.nowMillis());
    CompletableFuture<ProbeResult> result =
        probe.probe(decider.address(node), candidate).toCompletableFuture();
    var unused = result.thenAccept(reply -> onResult(node, reply, candidates));
    return timers
        .completeOnTimeout(result.copy(), ProbeResult.of(NodeStatus.UNRESPONSIVE), ROUND_TIMEOUT)
        .thenApply(
            reply -> {
              decider.state().unreached.onFailure(node, reply.status());
              return reply;
            });
  }

  private void onResult(String node, ProbeResult result, FormationCandidates candidates) {
    if (result.admitsJoins() && decider.state().view().selfMember().isEmpty()) {
      Map<String, ProbeResult> results = new HashMap<>(lastResults);
      results.put(self, decider.ownResult(false));
      results.put(node, result);
      if (result.equals(hideForeignNodes(results, candidates).get(node))
          && compareDatabases(node, result, candidates).admits()) {
        decider.joinCheck().onResult(node, result);
      }
    }
  }

  private Map<String, ProbeResult> hideForeignNodes(
      Map<String, ProbeResult> results, FormationCandidates candidates) {
    Set<String> trusted = new HashSet<>(candidates.nodes());
    trusted.addAll(decider.state().guests.addresses());
    trusted.addAll(decider.state().listedByArbiter());
    trusted.add(self);
    for (Roster.Entry entry : decider.state().listedByRoster()) {
      ProbeResult node = results.get(entry.process().address());
      Presence presence = node == null ? null : node.presence();
      if (presence != null && presence.id().equals(entry.process())) {
        trusted.add(entry.process().address());
      }
    }
    return ForeignNodes.hide(results, trusted);
  }

  private Set<String> nodesToProbe(FormationCandidates candidates) {
    Set<String> nodes = new HashSet<>(candidates.nodes());
    nodes.addAll(decider.state().guests.addresses());
    nodes.addAll(decider.state().listedByArbiter());
    decider.state().listedByRoster().forEach(entry -> nodes.add(entry.process().address()));
    Stream.concat(
            Stream.of(decider.state().keeper.current()),
            lastResults.values().stream().map(ProbeResult::known))
        .flatMap(KnownMesh::addresses)
        .forEach(nodes::add);
    return nodes;
  }
}
