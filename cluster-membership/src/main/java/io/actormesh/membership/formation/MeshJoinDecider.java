package io.actormesh.membership.formation;

import io.actormesh.membership.formation.FormationRule.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.discovery.ServiceDiscovery.ResolvedTarget;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrapSettings;
import org.apache.pekko.management.cluster.bootstrap.JoinDecider;
import org.apache.pekko.management.cluster.bootstrap.JoinDecision;
import org.apache.pekko.management.cluster.bootstrap.JoinOtherSeedNodes;
import org.apache.pekko.management.cluster.bootstrap.JoinSelf$;
import org.apache.pekko.management.cluster.bootstrap.KeepProbing$;
import org.apache.pekko.management.cluster.bootstrap.SeedNodesInformation;
import org.apache.pekko.management.cluster.bootstrap.SeedNodesObservation;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * A join decider that lets Pekko's cluster bootstrap form a new cluster only when {@link
 * FormationRule} allows it, and join one only when {@link JoinCheck} does. {@link DiscoveryConfig}
 * selects this class.
 */
public final class MeshJoinDecider implements JoinDecider {

  private final FormationDecider decider;
  private final ClusterBootstrapSettings settings;
  private final Duration seedTimeout;
  private final String systemName;
  private final SeedJoin seeds;

  /** Creates the decider. Pekko calls this constructor reflectively. */
  public MeshJoinDecider(ActorSystem system, ClusterBootstrapSettings settings) {
    this.decider = FormationDecider.of(Adapter.toTyped(system));
    this.settings = settings;
    this.seeds = new SeedJoin(Adapter.toTyped(system));
    this.systemName = system.name();
    this.seedTimeout = system.settings().config().getDuration("pekko.cluster.seed-node-timeout");
  }

  @Override
  public Future<JoinDecision> decide(SeedNodesInformation info) {
    if (hasJoined()) {
      // This decision ends the bootstrap, and the cluster ignores it.
      return FutureConverters.asScala(
          CompletableFuture.<JoinDecision>completedFuture(
              new JoinOtherSeedNodes(
                  Set.of(decider.address(decider.state().view().self().address())))));
    }
    // A contact point can report a mesh whose cluster ports refuse this node's connections.
    boolean meshExists =
        info.getAllSeedNodes().stream().anyMatch(member -> member.system().equals(systemName));
    return FutureConverters.asScala(
        decider.evaluate(candidates(info)).thenApply(verdict -> decision(verdict, meshExists)));
  }

  private JoinDecision decision(Verdict verdict, boolean meshExists) {
    if (hasJoined()) {
      return KeepProbing$.MODULE$;
    }
    // Pekko would end the bootstrap and wait for these members forever, although they may be
    // leaving.
    if (verdict instanceof Verdict.Join join) {
      seeds.through(join.members().stream().map(decider::address).toList());
    }
    return verdict instanceof Verdict.Form && !meshExists
        ? JoinSelf$.MODULE$
        : KeepProbing$.MODULE$;
  }

  private boolean hasJoined() {
    return decider.state().view().selfMember().isPresent();
  }

  /**
   * Returns the formation candidates: the nodes that have responded, in ascending address order.
   */
  private FormationCandidates candidates(SeedNodesInformation info) {
    Set<Address> responded = new TreeSet<>(Member.addressOrdering());
    Set<ResolvedTarget> unresponsive = new HashSet<>(info.getContactPoints());
    for (SeedNodesObservation observation : info.getSeedNodesObservations()) {
      responded.add(observation.sourceAddress());
      unresponsive.remove(observation.contactPoint());
    }
    int required = settings.contactPointDiscovery().requiredContactPointsNr();
    boolean enough = responded.size() >= required;
    Duration unchanged = Duration.between(info.contactPointsChangedAt(), info.currentTime());
    boolean stable =
        unchanged.toMillis() >= settings.contactPointDiscovery().stableMargin().toMillis();
    return new FormationCandidates(
        responded.stream().map(HostPort::of).map(HostPort::toString).toList(),
        unresponsive.stream().map(this::format).sorted().toList(),
        enough && stable,
        enough
            ? "the discovery result has changed recently"
            : responded.size() + " of " + required + " required nodes have responded",
        seedTimeout);
  }

  private String format(ResolvedTarget target) {
    return target.host()
        + ":"
        + target.getPort().map(String::valueOf).orElse("" + settings.contactPoint().fallbackPort());
  }
}
