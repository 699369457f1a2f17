package io.actormesh.benchmarks.registry;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.Registry;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.cluster.ClusterSettings;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.cluster.MembershipSettings;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.RegistrySettings;
import io.actormesh.runtime.config.NodeSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A minimal node that runs only cluster membership and the registry, with as few threads as
 * possible.
 */
final class RegistryNode {

  /** The number of services per node. Each service has {@link #INSTANCES} instances. */
  static final int SERVICES = 10;

  static final int INSTANCES = 10;

  /** A schema of about the same length as that of a service with six operations. */
  private static final String SCHEMA =
      "operation(name:string,amount:int64)->reply(balance:int64,at:instant);".repeat(6);

  private static final Config FEW_THREADS =
      ConfigFactory.parseString(
          """
          actormesh.cluster.split-brain.stable-after = 300s
          pekko {
            loglevel = ERROR
            stdout-loglevel = ERROR
            actor.default-dispatcher.fork-join-executor { parallelism-min = 1, parallelism-max = 1 }
            actor.internal-dispatcher.fork-join-executor { parallelism-min = 1, parallelism-max = 1 }
            remote.default-remote-dispatcher.fork-join-executor { parallelism-min = 1, parallelism-max = 1 }
            scheduler.tick-duration = 100ms
            remote.artery.advanced.handshake-timeout = 120s
            remote.artery.advanced.inject-handshake-interval = 60s
            remote.artery.advanced.tcp.connection-timeout = 60s
            remote.artery.advanced.instruments = ["io.actormesh.benchmarks.registry.WireMeter"]
            cluster.failure-detector.heartbeat-interval = 10s
            cluster.failure-detector.expected-response-after = 10s
            cluster.failure-detector.acceptable-heartbeat-pause = 300s
            cluster.split-brain-resolver { stable-after = 300s, down-all-when-unstable = off }
            cluster.scheduler.tick-duration = 100ms
            cluster.gossip-interval = 1s
            cluster.leader-actions-interval = 1s
            cluster.periodic-tasks-initial-delay = 1s
            cluster.distributed-data.gossip-interval = 5s
            cluster.distributed-data.notify-subscribers-interval = 200ms
            coordinated-shutdown.run-by-actor-system-terminate = off
            coordinated-shutdown.run-by-jvm-shutdown-hook = off
          }
          actormesh.cluster.dispatcher.thread-pool-executor.fixed-pool-size = 1
          """);

  private final Membership membership;

  private RegistryNode(Membership membership) {
    this.membership = membership;
  }

  /**
   * Starts a node.
   *
   * @param seed the address of the first node, or an empty string if this is the first node
   */
  static RegistryNode start(int number, String seed) {
    Config config =
        FEW_THREADS
            .withFallback(ClusterConfig.of(ClusterSettings.forTests()))
            .withFallback(ConfigFactory.load());
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "registry", config);
    NodeId id = Membership.nodeId(system);
    HostPort first = HostPort.parse("node", seed.isEmpty() ? id.address() : seed);
    FormationSettings formation =
        new FormationSettings(
            FormationMethod.seeds(List.of(first)), Duration.ofMinutes(30), Duration.ofSeconds(5));
    Membership membership =
        Membership.start(
            system,
            new NodeDescriptor(
                id,
                "node-" + number,
                "zone-1",
                "1.0.0",
                Map.of("tier", "web"),
                "127.0.0.1",
                1,
                2,
                3),
            new MembershipSettings(
                formation, settings(), InstantSource.system(), ForkJoinPool.commonPool()));
    return new RegistryNode(membership);
  }

  private static RegistrySettings settings() {
    RegistrySettings defaults =
        NodeSettings.load(ConfigFactory.load(), Map.of()).cluster().registry();
    return new RegistrySettings(
        Duration.ofMinutes(2),
        defaults.resendInterval(),
        defaults.nonMemberRetention(),
        defaults.maxEntryBytes());
  }

  CompletionStage<MembershipView> join() {
    return membership.join();
  }

  NodeId id() {
    return membership.self();
  }

  Registry registry() {
    return membership.registry();
  }

  /**
   * Returns whether this node sees the given number of started members and a registry entry for
   * each.
   */
  boolean seesNodes(int nodes) {
    return membership.view().members().stream()
                .filter(member -> member.status().isUpOrWeaklyUp())
                .count()
            == nodes
        && registry().snapshot().entries().size() == nodes;
  }

  /**
   * Returns whether all registry entries that this node sees are ready, and thus list their
   * services.
   */
  boolean seesAllServices() {
    return registry().snapshot().entries().values().stream()
        .allMatch(entry -> entry.state() == NodeState.READY);
  }

  /** Returns the entry in the ready state, with all services added. */
  static NodeEntry withAllServices(NodeEntry entry) {
    NodeEntry result = entry.withState(NodeState.READY);
    for (int i = 0; i < SERVICES; i++) {
      List<InstanceEntry> instances =
          IntStream.range(0, INSTANCES)
              .mapToObj(id -> new InstanceEntry(id, InstanceState.READY, 1))
              .toList();
      result = result.withService(new ServiceEntry("service-" + i, SCHEMA, instances, false));
    }
    return result;
  }

  /** Returns a copy of the entry in which one instance of one service has started to drain. */
  static NodeEntry withChange(NodeEntry entry, int change) {
    String name = "service-" + change % SERVICES;
    ServiceEntry service = entry.services().get(name);
    if (service == null) {
      throw new IllegalStateException(name + " is not in the node's registry entry");
    }
    int instanceId = change / SERVICES % INSTANCES;
    List<InstanceEntry> instances =
        service.instances().stream()
            .map(
                i ->
                    i.id() == instanceId
                        ? new InstanceEntry(instanceId, InstanceState.SERVING, 1)
                        : i)
            .toList();
    return entry.withService(new ServiceEntry(name, service.schema(), instances, false));
  }
}
