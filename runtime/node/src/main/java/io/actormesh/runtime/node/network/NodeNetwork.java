package io.actormesh.runtime.node.network;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.compact.CompactCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.FormerPolicies;
import io.actormesh.runtime.controller.MeshMember;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.runtime.controller.PolicyController;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.HostStreams;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.LinkEnvironment;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LocalLink;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.link.NetworkFaults;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.reference.ActorReferences;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.telemetry.HostMetrics;
import io.actormesh.runtime.telemetry.LinkMetrics;
import io.actormesh.runtime.tls.PeerIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * The components that connect a node to its peers: the host that serves incoming calls, the links,
 * cluster membership, and the endpoints that clients route to. Thread-safe.
 */
public final class NodeNetwork {

  private final NodeSystem node;
  public final AccessGate accessGate;
  public final Host host;
  public final NettyLinkTransport transport;
  public final Membership membership;
  public final EjectedEndpoints outliers;
  public final EndpointDirectory endpoints;
  public final CallerEvidence evidence;
  public final HostingAuthorization authorization;
  public final LinkDirectory links;
  public final NodeRemoteClusters remoteClusters;
  public final Optional<StateStore> policyStore;
  public final PolicyController controller;
  public final FormerPolicies formerPolicies;

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  public NodeNetwork(NodePlan plan, NodeSystem node, StartedParts started) {
    this.node = node;
    // A peer may connect before the Membership instance exists. Until then, the member list is
    // treated as empty.
    AtomicReference<@Nullable Membership> membershipRef = new AtomicReference<>();
    Supplier<Optional<Membership>> members = () -> Optional.ofNullable(membershipRef.get());
    this.accessGate = accessGate(plan, node, members);
    this.host = started.add("host", host(plan, node, accessGate), Host::close);
    LinkMetrics linkMetrics = new LinkMetrics(node.metrics);
    LinkEvents events = new LinkEvents(linkMetrics);
    this.transport =
        started.add(
            "link transport",
            StopPhase.DEFAULT,
            NettyLinkTransport.start(
                node.config.link(() -> self(node), node.tls),
                new LinkEnvironment(
                    node.loops,
                    node.timers,
                    node.random,
                    events,
                    linkMetrics,
                    NetworkFaults.of(node.actors)),
                new MemberAdmission(members),
                node.files.before(host)),
            open -> open.close(Duration.ZERO));
    node.metrics.addMemoryBudget(host::memory);
    node.metrics.addMemoryBudget(transport::memory);
    node.tls.ifPresent(clusterTls -> renewOnReload(transport, clusterTls));
    Optional<StateStore> arbiter = PlannedStorage.arbiter(plan);
    StateSettings database = plan.settings().state();
    String mesh = plan.settings().cluster().name();
    this.membership =
        Membership.start(
            node.actors,
            descriptor(node, transport, 0, 0),
            node.config.membership(
                NodeSystem.clock(),
                node.callbacks.executor(),
                arbiter.map(store -> store.arbiter(database, mesh)),
                PlannedStorage.databaseUse(plan, arbiter, node.tls),
                PlannedStorage.isStateful(plan)));
    membership
        .database()
        .ifPresent(
            client ->
                started.add(
                    "database announcement", StopPhase.DEFAULT, client, DatabaseClient::close));
    membershipRef.set(membership);
    this.outliers = new EjectedEndpoints(node.random, node.timers);
    this.endpoints =
        new EndpointDirectory(
            membership.registry().snapshot(),
            new Balancers(node.random),
            outliers::newDetector,
            service -> plan.policies().of(service).current().route(plan.policies().groups()),
            node.timers::nowNanos);
    endpoints.setLocalInstances(host::localInstance);
    endpoints.declareStateful(statefulServices(plan));
    plan.policies().onChange(endpoints::reconfigure);
    this.remoteClusters = new NodeRemoteClusters(plan, node, endpoints, accessGate, started);
    this.evidence = new CallerEvidence(endpoints);
    this.authorization = new HostingAuthorization(endpoints, node.callbacks.executor());
    this.links =
        new LinkDirectory(
            new LocalLink(host, node.timers),
            new LocalLink(host, node.timers),
            transport,
            endpoints,
            node.timers);
    node.files.setLinks(links::linkTo);
    events.setReceivers(links, outliers, authorization);
    this.policyStore = arbiter.or(() -> PolicyLocations.storeWithoutArbiter(plan));
    Optional<Supplier<PolicyArchive>> archive =
        policyStore.map(store -> PolicyLocations.archive(plan, store, arbiter.isPresent()));
    this.controller =
        PolicyController.start(
            node.actors,
            plan.policies(),
            PolicyLocations.directory(plan),
            archive.map(Supplier::get),
            membership.registry()::snapshot,
            () -> policyValidators(membership),
            membership::missingMajority,
            NodeSystem.clock());
    this.formerPolicies =
        new FormerPolicies(
            plan.settings(),
            plan.contracts().keySet(),
            archive,
            controller::state,
            node.timers,
            node.actors.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  private static Set<String> statefulServices(NodePlan plan) {
    return plan.hostings().stream()
        .filter(hosting -> !hosting.isStateless())
        .map(hosting -> hosting.contract().name())
        .collect(Collectors.toSet());
  }

  private static Host host(NodePlan plan, NodeSystem node, AccessGate accessGate) {
    return new Host(
        node.actors,
        node.timers,
        plan.policies(),
        node.dispatchers,
        new HostMetrics(node.metrics),
        new HostStreams(
            node.streams, node.config.subscribeTimeout(), plan.settings().drain().streamTimeout()),
        name -> codec(name, node.references),
        accessGate,
        node.telemetry.tracing());
  }

  private static AccessGate accessGate(
      NodePlan plan, NodeSystem node, Supplier<Optional<Membership>> membership) {
    CallingNode unproven = node.asCaller(PeerIdentity.UNPROVEN);
    return new AccessGate(
            node.tls.map(clusterTls -> clusterTls.self(node::asCaller)).orElse(() -> unproven),
            plan.settings().secured(),
            new CallerGroupLookup(membership, plan.policies()::groups),
            node.metrics.access()::denialCounter)
        .in(node.actors);
  }

  private static Optional<PayloadCodec> codec(String codec, ActorReferences references) {
    try {
      return Optional.of(Codecs.named(codec, references));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Renews the link connections when the certificates are reloaded, because open connections would
   * otherwise keep using the old certificates.
   */
  private static void renewOnReload(NettyLinkTransport transport, ClusterTls clusterTls) {
    clusterTls
        .credentials()
        .onChange(
            next -> {
              var unused = transport.renew();
            });
  }

  private static LinkPeer self(NodeSystem node) {
    return new LinkPeer(
        node.name, node.id.address(), node.id.incarnation(), node.settings.node().host(), 0);
  }

  /** Returns the descriptor that this node publishes in the registry. */
  public NodeDescriptor descriptor(int httpPort, int adminPort) {
    return descriptor(node, transport, httpPort, adminPort);
  }

  private static NodeDescriptor descriptor(
      NodeSystem node, NettyLinkTransport transport, int httpPort, int adminPort) {
    NodeSettings.Node settings = node.settings.node();
    // Advertise the configured port rather than the bound port, because they differ behind a port
    // mapping such as NAT.
    int advertisedPort = node.settings.link().port();
    return new NodeDescriptor(
        node.id,
        node.name,
        settings.zone(),
        settings.version(),
        settings.labels(),
        settings.host(),
        advertisedPort == 0 ? transport.boundPort() : advertisedPort,
        httpPort,
        adminPort,
        Set.of(CompactCodec.NAME));
  }

  /** Returns all nodes of the mesh, including this node. */
  public List<MeshMember> members() {
    return members(membership, id -> true);
  }

  /** Returns this node and the members. A guest must neither delay nor veto a policy change. */
  private static List<MeshMember> policyValidators(Membership membership) {
    MembershipView view = membership.view();
    return members(membership, id -> id.equals(view.self()) || view.member(id).isPresent());
  }

  private static List<MeshMember> members(Membership membership, Predicate<NodeId> included) {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    return snapshot.entries().values().stream()
        .filter(entry -> included.test(entry.id()))
        .map(NodeEntry::node)
        .map(
            node ->
                new MeshMember(
                    node.name(), node.id().address(), !snapshot.unreachable().contains(node.id())))
        .toList();
  }
}
