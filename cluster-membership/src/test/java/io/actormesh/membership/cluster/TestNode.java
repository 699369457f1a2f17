package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.RegistrySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A test node that consists of an actor system on the loopback interface and its {@link
 * Membership}.
 */
final class TestNode implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Config NO_COORDINATED_SHUTDOWN =
      ConfigFactory.parseString(
          "pekko.coordinated-shutdown {"
              + " run-by-actor-system-terminate = off, run-by-jvm-shutdown-hook = off }");

  final ActorSystem<Void> system;
  final HostPort address;
  private final NodeDescriptor descriptor;

  private TestNode(String name, ActorSystem<Void> system) {
    this.system = system;
    NodeId id = Membership.nodeId(system);
    this.address = HostPort.parse("node", id.address());
    this.descriptor =
        new NodeDescriptor(id, name, "", "1.0.0", Map.of("tier", "web"), "127.0.0.1", 1, 0, 0);
  }

  /**
   * Creates a node and starts its actor system, so that its address is known. The node does not
   * join a cluster yet.
   */
  static TestNode create(String name) {
    return create(name, "");
  }

  /** Creates a node whose default configuration is overridden by {@code overlay}. */
  static TestNode create(String name, String overlay) {
    return create(name, overlay, ActorSystemSetup.empty());
  }

  static TestNode create(String name, String overlay, ActorSystemSetup setup) {
    Config config =
        ConfigFactory.parseString(overlay)
            .withFallback(NO_COORDINATED_SHUTDOWN)
            .withFallback(ClusterConfig.of(ClusterSettings.forTests()))
            .withFallback(ConfigFactory.load());
    return new TestNode(
        name,
        ActorSystem.create(
            Behaviors.empty(), "membership", setup.and(BootstrapSetup.create(config))));
  }

  Membership start(FormationMethod method) {
    return start(method, TIMEOUT);
  }

  Membership start(FormationMethod method, Duration joinTimeout) {
    return start(
        new FormationSettings(method, joinTimeout, Duration.ofMillis(500)), Optional.empty());
  }

  /** Starts the membership with the given settings and an optional state directory. */
  Membership start(FormationSettings formation, Optional<Path> directory) {
    RegistrySettings registry =
        new RegistrySettings(
            Duration.ofSeconds(2), Duration.ofMillis(300), Duration.ofMinutes(1), 192 * 1024);
    return Membership.start(
        system,
        descriptor,
        new MembershipSettings(
            formation,
            registry,
            InstantSource.system(),
            ForkJoinPool.commonPool(),
            directory,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false));
  }

  NodeId id() {
    return descriptor.id();
  }

  /** Simulates a crash by terminating the actor system without leaving the cluster. */
  void kill() {
    close();
  }

  @Override
  public void close() {
    system.terminate();
    CompletableFuture<Done> terminated = system.getWhenTerminated().toCompletableFuture().copy();
    // Pekko sometimes keeps an outbound TLS stream open until the peer closes the connection. A
    // real
    // node also stops waiting for its actor system after 5 s.
    if (system.settings().config().getString("pekko.remote.artery.transport").equals("tls-tcp")) {
      var unused = terminated.completeOnTimeout(Done.done(), 5, TimeUnit.SECONDS);
    }
    await(terminated);
  }

  static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("The stage failed or timed out: " + e, e);
    }
  }

  static MembershipView join(Membership membership) {
    return await(membership.join());
  }

  static UnaryOperator<NodeEntry> offering(String service) {
    return entry ->
        entry
            .withState(NodeState.READY)
            .withService(
                new ServiceEntry(
                    service,
                    "schema",
                    List.of(new InstanceEntry(0, InstanceState.READY, 1)),
                    false));
  }

  static List<NodeId> selectable(RegistrySnapshot snapshot, String service) {
    return snapshot.instances(service).stream()
        .filter(instance -> instance.selectable())
        .map(instance -> instance.nodeId())
        .toList();
  }
}
