package io.actormesh.runtime.node.parts;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.Registry;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.client.CallStubs;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.ClientStreams;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.HedgeTimer;
import io.actormesh.runtime.client.layer.CallLayers;
import io.actormesh.runtime.codec.LocalSerialization;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.config.HostNameCheck;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.PortMappingCheck;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.controller.FormerPolicies;
import io.actormesh.runtime.controller.MeshMember;
import io.actormesh.runtime.controller.PolicyController;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.events.admin.RoutedConsumerAdmin;
import io.actormesh.runtime.external.ExternalEnvironment;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.fault.FaultSetup;
import io.actormesh.runtime.health.HealthThreads;
import io.actormesh.runtime.health.NodeVitals;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.ServiceDirectory;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.node.client.StreamThrottles;
import io.actormesh.runtime.node.hosting.DurableParts;
import io.actormesh.runtime.node.hosting.HostedHealth;
import io.actormesh.runtime.node.hosting.ServiceHosting;
import io.actormesh.runtime.node.hosting.SingletonServices;
import io.actormesh.runtime.node.hosting.WarmUpEntity;
import io.actormesh.runtime.node.network.EjectedEndpoints;
import io.actormesh.runtime.node.network.HostingAuthorization;
import io.actormesh.runtime.node.network.LinkDirectory;
import io.actormesh.runtime.node.network.NodeNetwork;
import io.actormesh.runtime.node.network.NodeRemoteClusters;
import io.actormesh.runtime.node.network.OwnGroups;
import io.actormesh.runtime.node.network.PolicyLocations;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import io.actormesh.runtime.node.process.NodeDirectories;
import io.actormesh.runtime.node.process.NodeState;
import io.actormesh.runtime.node.process.OverdueHandlers;
import io.actormesh.runtime.node.process.RemovalExit;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.node.system.CallbackExecutor;
import io.actormesh.runtime.node.system.MonitoredPools;
import io.actormesh.runtime.node.system.NodeConfig;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.node.system.Telemetry;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.warmup.WarmUp;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.PooledByteBufAllocator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The components on a node's call path, created and wired in startup order. Calls flow from the
 * clients and the ingress through links to the host. Routing information flows from cluster
 * membership through the registry to the endpoints that clients pick from. Thread-safe.
 */
public final class NodeParts {

  private final NodePlan plan;
  private final NodeState state = new NodeState();
  private final OpenPorts ports = new OpenPorts();
  private final List<String> deploymentWarnings;
  private final NodeSystem node;
  private final NodeNetwork network;
  private final QuotaNode quotas;
  private final OwnGroups groups;
  private final ClientEnvironment environment;
  private final Clients clients;
  private final NodeVitals vitals;
  private final Externals externals;
  private final DurableParts durable;
  private final NodeClients nodeClients;
  private final HostedHealth health;
  private final SingletonServices singletons;
  private final ServiceHosting hosting;
  private final Map<String, ServiceClients> clientsByCaller = new ConcurrentHashMap<>();

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  public NodeParts(NodePlan plan, StartedParts started) {
    this.plan = plan;
    requireUsableDatabase(plan);
    List<String> warnings = new ArrayList<>(NodeDirectories.takeOver(plan.settings()));
    Stream.concat(
            PortMappingCheck.check(plan.settings()).stream(),
            HostNameCheck.check(plan.settings()).stream())
        .forEach(
            finding ->
                warnings.add(
                    finding.path() + ": " + finding.problem() + ". " + finding.fix() + "."));
    this.deploymentWarnings = List.copyOf(warnings);
    this.node = new NodeSystem(plan, started);
    this.network = new NodeNetwork(plan, node, started);
    this.quotas = new QuotaNode(id().address(), timers().nowNanos());
    this.groups = new OwnGroups(plan.settings().node(), plan.policies().groups());
    this.environment = environment(plan, node, network, quotas, groups);
    Optional<CallStubs> stubs = plan.system().setup().get(CallStubs.class);
    this.clients =
        started.add(
            "clients",
            CallLayers.clients(environment, stubs, FaultSetup.sourceOf(system())),
            Clients::close);
    var pools =
        MonitoredPools.of(
            system(),
            node.dispatchers,
            loops().all(),
            List.of(node.callbacks.executor(), clients.completions()));
    this.vitals =
        started.addSync(
            "vitals",
            StopPhase.MONITOR,
            new NodeVitals(Timers.onBeat(system()), pools, node.dispatchers),
            NodeVitals::close);
    this.externals =
        started.add("external services", externals(plan, node, network, clients), Externals::close);
    this.durable =
        new DurableParts(plan, node, network, clients, this::clientsOf, state::isLeaving);
    this.nodeClients =
        new NodeClients(
            clients,
            externals,
            durable.persistence.reminders(),
            this::entities,
            durable.views,
            durable.consumers,
            new RoutedConsumerAdmin(system(), registry()::snapshot),
            new StoredDataAccess(network.accessGate, plan.policies()),
            node.applicationClock,
            new StreamThrottles(name(), quotas, timers()),
            node.unbound,
            node.telemetry.tracing());
    var threads = new HealthThreads(durable.node.blocking(), node.timers, random());
    this.health =
        started.add(
            "health checks",
            new HostedHealth(plan, host(), registry(), threads),
            HostedHealth::close);
    this.singletons =
        new SingletonServices(system(), plan, host(), membership(), nodeClients, health, timers());
    this.hosting =
        new ServiceHosting(
            plan, host(), registry(), nodeClients, singletons, durable, health, state::isLeaving);
  }

  /** Returns the store of the runtime policies, which a stateless node can have too. */
  public Optional<StateStore> policyStore() {
    return network.policyStore;
  }

  /** Fails if the database is reachable, but does not meet its URL or cannot commit durably. */
  private static void requireUsableDatabase(NodePlan plan) {
    Optional<String> unmet =
        plan.state()
            .store()
            .or(() -> PlannedStorage.arbiter(plan))
            .or(() -> PolicyLocations.storeWithoutArbiter(plan))
            .flatMap(store -> store.unmetRequirement(plan.settings().state()));
    if (unmet.isPresent()) {
      throw new StartRejectedException(
          "This node cannot use its database " + plan.settings().state() + ".",
          List.of(unmet.get() + "."),
          null);
    }
  }

  private static Externals externals(
      NodePlan plan, NodeSystem node, NodeNetwork network, Clients clients) {
    Executor blocking = node.actors.dispatchers().lookup(DispatcherSelector.blocking());
    return new Externals(
        node.actors,
        plan.features().external(),
        new ExternalEnvironment(
            node.loops,
            new HttpTransport(node.loops, node.timers, blocking),
            node.timers,
            node.random,
            node.callbacks.executor(),
            clients,
            network.endpoints,
            plan.policies(),
            network.accessGate));
  }

  private static ClientEnvironment environment(
      NodePlan plan, NodeSystem node, NodeNetwork network, QuotaNode quotas, OwnGroups groups) {
    return new ClientEnvironment(
        new ClientEnvironment.Node(
            node.name,
            node.timers,
            node.random,
            plan.settings().node().faults(),
            groups,
            HedgeTimer.on(node.loops),
            node.applicationClock),
        new ClientEnvironment.Routing(
            network.endpoints::route,
            network.links::linkTo,
            plan.policies(),
            quotas,
            network.membership::missingMajorityForCallers),
        new ClientEnvironment.Encoding(
            name -> Codecs.named(name, node.references),
            PooledByteBufAllocator.DEFAULT,
            new ClientStreams(
                node.streams, PooledByteBufAllocator.DEFAULT, node.config.subscribeTimeout()),
            node.actors.ignoreRef(),
            LocalSerialization.of(node.actors.settings().config()) == LocalSerialization.STRICT,
            plan.validator()),
        new ClientEnvironment.Futures(
            node.callbacks.executor().newLanes(),
            node.callbacks.completions(),
            CallbackExecutor.MAX_COMPLETION_THREADS),
        new ClientEnvironment.Observation(
            node.metrics,
            ReplyRef::contextOf,
            network.host.overloadPropagation(),
            node.tap,
            node.telemetry.tracing()));
  }

  public OpenPorts ports() {
    return ports;
  }

  public Registry registry() {
    return membership().registry();
  }

  public DurableParts durable() {
    return durable;
  }

  public NodeClients nodeClients() {
    return nodeClients;
  }

  public NodePlan plan() {
    return plan;
  }

  /** Returns the warnings about the node's directories and ports that were found at startup. */
  public List<String> deploymentWarnings() {
    return deploymentWarnings;
  }

  public NodeSettings settings() {
    return plan.settings();
  }

  public NodeState state() {
    return state;
  }

  public String name() {
    return node.name;
  }

  public NodeId id() {
    return node.id;
  }

  public Timers timers() {
    return node.timers;
  }

  /** Converts a reading of the {@link #timers}, in nanoseconds, to wall-clock time. */
  public Instant toInstant(long nanos) {
    return node.toInstant(nanos);
  }

  public RandomGenerator random() {
    return node.random;
  }

  public LinkLoops loops() {
    return node.loops;
  }

  public ActorSystem<Void> system() {
    return node.actors;
  }

  public PrometheusExporter exporter() {
    return node.exporter;
  }

  public CallMetrics metrics() {
    return node.metrics;
  }

  public Telemetry telemetry() {
    return node.telemetry;
  }

  public CallTap tap() {
    return node.tap;
  }

  /**
   * Returns the mutual TLS credentials for traffic between nodes, or empty if cluster TLS is
   * disabled.
   */
  public Optional<ClusterTls> tls() {
    return node.tls;
  }

  public int clusterPort() {
    return node.clusterPort();
  }

  public FormationSettings formation() {
    return node.config.formation();
  }

  public Optional<RemovalExit> removalExit() {
    return node.config.removalExit();
  }

  public Host host() {
    return network.host;
  }

  public NettyLinkTransport transport() {
    return network.transport;
  }

  public FormerPolicies formerPolicies() {
    return network.formerPolicies;
  }

  public Membership membership() {
    return network.membership;
  }

  public EndpointDirectory endpoints() {
    return network.endpoints;
  }

  public CallerEvidence evidence() {
    return network.evidence;
  }

  public EjectedEndpoints outliers() {
    return network.outliers;
  }

  public HostingAuthorization authorization() {
    return network.authorization;
  }

  public LinkDirectory links() {
    return network.links;
  }

  public NodeRemoteClusters remoteClusters() {
    return network.remoteClusters;
  }

  public PolicyController controller() {
    return network.controller;
  }

  /** Returns all nodes of the mesh, including this node. */
  public List<MeshMember> members() {
    return network.members();
  }

  /** Returns the descriptor that this node publishes in the registry. */
  public NodeDescriptor descriptor(int httpPort, int adminPort) {
    return network.descriptor(httpPort, adminPort);
  }

  public ServiceDirectory directory() {
    return new ServiceDirectory(network.membership.registry(), network.endpoints);
  }

  public QuotaNode quotas() {
    return quotas;
  }

  /**
   * Returns a predicate that tests whether this node belongs to a group defined in the policies.
   */
  public OwnGroups groups() {
    return groups;
  }

  public Clients clients() {
    return clients;
  }

  /** Returns the components that warm-up requests pass through. */
  public WarmUp.Node warmUp() {
    return new WarmUp.Node(
        node.actors,
        node.loops,
        node.dispatchers,
        node.streams,
        environment,
        NodeConfig.linkTls(node.tls),
        plan().hostings().stream().anyMatch(hosting -> hosting.keyed().isPresent()),
        durable().persistence::canRecover,
        WarmUpEntity::create);
  }

  public OverdueHandlers overdueHandlers() {
    return new OverdueHandlers(node.dispatchers.watchdog(), timers());
  }

  public NodeVitals vitals() {
    return vitals;
  }

  public Externals externals() {
    return externals;
  }

  public HostedHealth health() {
    return health;
  }

  public SingletonServices singletons() {
    return singletons;
  }

  public ServiceHosting hosting() {
    return hosting;
  }

  public RoutedEntities entities(String service) {
    return new RoutedEntities(
        system(), registry()::snapshot, membership()::missingMajorityForCallers, service);
  }

  /** Returns the clients of the node itself. */
  public ServiceClients ownClients() {
    return clientsOf(name());
  }

  /** Returns the clients that identify themselves as the given caller. */
  public ServiceClients clientsOf(String caller) {
    return clientsByCaller.computeIfAbsent(caller, nodeClients::forService);
  }
}
