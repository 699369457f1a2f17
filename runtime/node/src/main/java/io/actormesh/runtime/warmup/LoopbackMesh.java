package io.actormesh.runtime.warmup;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.layer.CallLayers;
import io.actormesh.runtime.codec.compact.CompactCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.HostStreams;
import io.actormesh.runtime.keyed.KeyedActors;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.link.LinkEnvironment;
import io.actormesh.runtime.link.LinkObserver;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkSettings;
import io.actormesh.runtime.link.LocalLink;
import io.actormesh.runtime.link.MembershipGate;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.HostMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.runtime.time.Timers;
import io.actormesh.throttle.quota.QuotaNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * A miniature in-process mesh for the warm-up. It consists of a caller and a host of {@link
 * EchoService}, connected by a loopback link. Neither is visible to other nodes or in this node's
 * metrics.
 */
final class LoopbackMesh {

  static final String HOST = "127.0.0.1";

  private static final NodeId CALLER = new NodeId(HOST + ":1", 1);
  private static final NodeId CALLEE = new NodeId(HOST + ":2", 1);
  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(1);

  private static final KeyedSettings KEYED_SETTINGS =
      new KeyedSettings(1, Duration.ofMinutes(1), 100, 64);

  /** The partition ownership of the echo service, or null if the service is not keyed. */
  private final @Nullable PartitionOwnership ownership;

  private final CallMetrics metrics;
  private final Host host;
  private final NettyLinkTransport transport;
  private final Clients clients;

  /**
   * Creates the mesh and listens on an ephemeral port.
   *
   * @param keyed whether to host the echo service as a keyed service
   */
  LoopbackMesh(WarmUp.Node node, boolean keyed) {
    this.ownership = keyed ? holdingAllKeys() : null;
    ClientEnvironment environment = node.clients();
    // Load the default policies without system properties, because a property may refer to a group
    // that is defined only in the application's configuration.
    ConfiguredPolicies policies =
        ConfiguredPolicies.load(
            ConfigFactory.defaultReferenceUnresolved(LoopbackMesh.class.getClassLoader())
                .resolve());
    this.metrics = new CallMetrics(environment.node().timers(), TelemetrySettings.DEFAULTS);
    this.host =
        new Host(
            node.system(),
            environment.node().timers(),
            policies,
            node.dispatchers(),
            new HostMetrics(metrics),
            new HostStreams(node.streams(), SUBSCRIBE_TIMEOUT, Duration.ZERO),
            Codecs::builtIn,
            AccessGate.OPEN,
            null);
    this.transport =
        NettyLinkTransport.start(
            LinkSettings.of("warm-up", () -> peer(0), HOST).withTls(node.tls()),
            new LinkEnvironment(
                node.loops(),
                environment.node().timers(),
                environment.node().random(),
                (peer, previous, current, reason) -> {},
                LinkObserver.NONE),
            (address, incarnation) -> MembershipGate.CallerStatus.KNOWN,
            host);
    EndpointDirectory endpoints =
        new EndpointDirectory(
            registry(ownership),
            new Balancers(environment.node().random()),
            service -> new OutlierDetector(environment.node().random(), EjectionListener.NONE),
            service -> policies.of(service).current().route(policies.groups()),
            environment.node().timers()::nowNanos);
    LinkPeer callee = peer(transport.boundPort());
    // Alternate between remote and local calls, because the JIT compiler optimizes only for the
    // paths that it has profiled.
    LocalLink local = new LocalLink(host, environment.node().timers());
    AtomicInteger calls = new AtomicInteger();
    this.clients =
        CallLayers.clients(
            new ClientEnvironment(
                environment.node(),
                new ClientEnvironment.Routing(
                    endpoints::route,
                    endpoint -> calls.getAndIncrement() % 2 == 0 ? transport.to(callee) : local,
                    policies,
                    new QuotaNode(CALLER.address(), environment.node().timers().nowNanos())),
                environment.encoding(),
                environment.futures(),
                new ClientEnvironment.Observation(
                    metrics,
                    environment.observation().contextOf(),
                    host.overloadPropagation(),
                    new CallTap(() -> 0, false),
                    null)));
  }

  private static LinkPeer peer(int port) {
    return new LinkPeer("warm-up", CALLEE.address(), CALLEE.incarnation(), HOST, port);
  }

  private static PartitionOwnership holdingAllKeys() {
    PartitionOwnership ownership =
        new PartitionOwnership(EchoService.KEY, KEYED_SETTINGS, () -> true, false, Timers.system());
    ownership.hold(0);
    return ownership;
  }

  private static RegistrySnapshot registry(@Nullable PartitionOwnership ownership) {
    String service = EchoService.CONTRACT.name();
    Map<String, String> labels =
        ownership == null
            ? Map.of()
            : Map.of(HeldPartitions.LABEL, ownership.partitions().toLabelValue());
    InstanceEntry instance = new InstanceEntry(0, InstanceState.READY, "", 0, 1, labels);
    return RegistrySnapshot.of(
        1,
        CALLER,
        Map.of(
            CALLER,
            entry(CALLER, Map.of()),
            CALLEE,
            entry(
                CALLEE,
                Map.of(
                    service,
                    new ServiceEntry(
                        service, EchoService.CONTRACT.schema(), List.of(instance), false)))),
        Set.of(),
        Set.of());
  }

  private static NodeEntry entry(NodeId id, Map<String, ServiceEntry> services) {
    NodeDescriptor node =
        new NodeDescriptor(
            id, id.address(), "", "", Map.of(), HOST, 0, 0, 0, Set.of(CompactCodec.NAME));
    return new NodeEntry(node, NodeState.READY, 1, services);
  }

  /**
   * Starts the echo service and returns a stage that completes when it accepts calls.
   *
   * @param entity creates the behavior of a key, if the service is keyed
   */
  CompletionStage<?> serve(Function<String, Behavior<EchoService.Command>> entity) {
    return ownership == null
        ? host.host(EchoService.CONTRACT, EchoService::create)
        : KeyedActors.host(host, EchoService.CONTRACT, ownership, entity, null);
  }

  CallMetrics metrics() {
    return metrics;
  }

  Clients clients() {
    return clients;
  }

  /** Closes the clients, the host and the link, which takes a few milliseconds. */
  CompletionStage<?> close() {
    clients.close();
    return host.drain(Duration.ZERO)
        .whenComplete((drained, failure) -> host.close())
        .thenCompose(drained -> transport.close(Duration.ZERO));
  }
}
