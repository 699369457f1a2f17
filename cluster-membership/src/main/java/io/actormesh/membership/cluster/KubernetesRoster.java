package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.formation.roster.RosterKeeper;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.kubernetes.LeaseRoster;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Connects a node that discovers pods to the Lease of its mesh. */
final class KubernetesRoster {

  /** The time for the withdrawal, which fits into the timeout of its shutdown phase. */
  private static final Duration WITHDRAW_TIMEOUT = Duration.ofSeconds(4);

  private KubernetesRoster() {}

  /**
   * Returns the keeper, or empty if the node uses another method, or an arbiter that decides
   * instead.
   */
  static Optional<RosterKeeper> start(
      ActorSystem<?> system,
      NodeDescriptor self,
      MembershipSettings settings,
      MajorityLease lease,
      Supplier<MembershipView> view) {
    if (!(settings.formation().method() instanceof DiscoveredNodes nodes)
        || !nodes.method().equals(DiscoveredNodes.KUBERNETES)
        || settings.arbiter().isPresent()) {
      return Optional.empty();
    }
    Executor executor =
        system
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    Timers timers = Timers.of(system);
    RosterKeeper keeper =
        new RosterKeeper(
            new LeaseRoster(
                system.settings().config(),
                nodes.name(),
                nodes.portName(),
                nodes.formsNew(),
                self.id(),
                self.name(),
                executor),
            lease,
            view,
            timers);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "actormesh-roster",
            () ->
                timers.completeOnTimeout(
                    withdraw(keeper, lease, executor), Done.done(), WITHDRAW_TIMEOUT));
    return Optional.of(keeper);
  }

  private static CompletableFuture<Done> withdraw(
      RosterKeeper keeper, MajorityLease lease, Executor executor) {
    return lease
        .retire()
        .thenComposeAsync(stopped -> keeper.withdraw(), executor)
        .thenApply(any -> Done.done());
  }
}
