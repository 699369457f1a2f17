package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.durable.DurableNode;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.dispatch.sysmsg.Watch;

/**
 * The operations on Cluster Sharding that need its internal actor paths or messages, because Pekko
 * has no API or setting for them.
 */
final class ShardingInternals {

  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(1);

  private ShardingInternals() {}

  /**
   * Restarts a service's shard coordinator if it runs on this node. A running coordinator waits for
   * {@code pekko.cluster.down-removal-margin} before it reallocates a removed node's shards,
   * whereas a restarted one reallocates them immediately. {@code KeyedFailoverTest} fails if the
   * path changes.
   */
  static void restartCoordinator(DurableNode node, String service) {
    ActorSystem system = node.system().classicSystem();
    String guardian = system.settings().config().getString("pekko.cluster.sharding.guardian-name");
    String manager = "/system/" + guardian + "/" + KeyedServices.role(service) + "Coordinator";
    var unused =
        system
            .actorSelection(manager + "/singleton/coordinator")
            .resolveOne(RESOLVE_TIMEOUT)
            .thenAcceptAsync(
                ref -> ref.tell(PoisonPill.getInstance(), ActorRef.noSender()),
                system.dispatchers().lookup(KeyedServices.DISPATCHER));
  }

  /**
   * Repeats this node's watches of remote shard regions, so that a dead one is reported to the
   * coordinator and the local region. A live one ignores the repeat. Another call of {@code watch}
   * would send nothing, because the remote watcher holds one watch for all local actors. {@code
   * UnownedPartitionTest} fails if its path or the message changes.
   */
  static void watchAgain(DurableNode node, List<ActorRef> regions) {
    ActorSystem system = node.system().classicSystem();
    var unused =
        system
            .actorSelection("/system/remote-watcher")
            .resolveOne(RESOLVE_TIMEOUT)
            .thenAcceptAsync(
                watcher -> {
                  for (ActorRef region : regions) {
                    InternalActorRef watched = (InternalActorRef) region;
                    watched.sendSystemMessage(new Watch(watched, (InternalActorRef) watcher));
                  }
                },
                system.dispatchers().lookup(KeyedServices.DISPATCHER));
  }

  /**
   * Replicates the shard coordinator's state on a node that does not host the service yet. The
   * coordinator reads from and writes to a majority of the members with the service's role, so
   * members without a replicator delay the first allocation and can block all partition moves. This
   * method blocks.
   *
   * <p>Pekko starts the replicator of a role only with an entity type. This method starts an unused
   * type that has the replicator's actor name, so Pekko creates neither a shard region nor a
   * coordinator for it. The service's shard region uses the replicator later.
   */
  static void startReplicator(DurableNode node, String service) {
    ActorSystem system = node.system().classicSystem();
    var config = PekkoDefaults.section(node.application(), "pekko.cluster.sharding");
    String role = KeyedServices.role(service);
    var unused =
        ClusterSharding.get(system)
            .start(
                role + "Replicator",
                Props.empty(),
                ClusterShardingSettings.create(config).withRole(role),
                new KeyedServices.PartitionExtractor());
  }
}
