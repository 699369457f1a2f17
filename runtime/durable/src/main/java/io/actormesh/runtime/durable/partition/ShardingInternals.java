package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.durable.DurableNode;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;

/**
 * Replicates the shard coordinator's state on a node that does not host the service yet. The
 * coordinator writes to a majority of the members with the service's role, so members without a
 * replicator can block all partition moves.
 *
 * <p>Pekko starts the replicator of a role only with an entity type, so this class starts an unused
 * type and stops its other actors. The path of the coordinator's singleton manager is internal to
 * Pekko.
 */
public final class ShardingInternals {

  private ShardingInternals() {}

  /** Starts the replicator of a service, which its shard region can use later. Blocks. */
  public static void start(DurableNode node, String service) {
    ActorSystem system = node.system().classicSystem();
    var config = PekkoDefaults.section(node.application(), "pekko.cluster.sharding");
    String type = "actormesh-replica-" + service;
    ActorRef region =
        ClusterSharding.get(system)
            .start(
                type,
                Props.empty(),
                ClusterShardingSettings.create(config).withRole(KeyedServices.role(service)),
                new KeyedServices.PartitionExtractor());
    region.tell(PoisonPill.getInstance(), ActorRef.noSender());
    system
        .actorSelection(region.path().parent().child(region.path().name() + "Coordinator"))
        .tell(PoisonPill.getInstance(), ActorRef.noSender());
  }
}
