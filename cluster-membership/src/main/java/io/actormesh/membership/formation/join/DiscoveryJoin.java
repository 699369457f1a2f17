package io.actormesh.membership.formation.join;

import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Joins or forms a mesh through the nodes that a discovery method returns. This class replaces
 * Pekko's Cluster Bootstrap, whose client can use only the TLS context that the application's HTTP
 * clients share, and thus cannot authenticate nodes.
 */
final class DiscoveryJoin {

  private final ActorSystem<?> system;
  private final DiscoveredAddresses addresses;
  private final DiscoveredCandidates candidates;
  private final DiscoveryRounds rounds;
  private final BooleanSupplier isDone;

  DiscoveryJoin(
      ActorSystem<?> system,
      DiscoveredNodes nodes,
      Duration maxBackoff,
      ContactPoints contacts,
      JoinCompatibility compatibility,
      BooleanSupplier isDone) {
    this.system = system;
    this.isDone = isDone;
    this.addresses = new DiscoveredAddresses(system, nodes);
    this.candidates =
        new DiscoveredCandidates(
            nodes.requiredNodes(),
            nodes.stableMargin(),
            FormationCandidates.seedTimeout(system.settings().config()));
    this.rounds =
        new DiscoveryRounds(
            addresses,
            contact ->
                contacts
                    .query(contact)
                    .thenApply(
                        reply -> {
                          compatibility.checkDiscovered(reply.address());
                          return reply;
                        }),
            candidates,
            Timers.of(system),
            maxBackoff,
            isDone);
  }

  void start(ExecutionContextExecutor executor) {
    rounds.start();
    Timers timers = Timers.of(system);
    new JoinOrFormProcess(
            system,
            () -> candidates.candidates(timers.nowMillis()),
            () -> candidates.reportsMesh(system.name()),
            isDone,
            executor)
        .poll();
  }

  /** Returns the most recent lookup, which may be in flight. */
  CompletionStage<List<HostPort>> lastLookup() {
    return rounds.lastLookup();
  }

  /** Returns the display names of the contact points that do not respond. */
  List<String> unresponsiveNames(List<HostPort> points) {
    return candidates.unresponsive(points).stream().map(addresses::displayName).toList();
  }
}
