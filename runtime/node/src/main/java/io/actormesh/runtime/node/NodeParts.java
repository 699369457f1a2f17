package io.actormesh.runtime.node;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.formation.FormationSettings;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.PortMappingCheck;
import io.actormesh.runtime.controller.MeshMember;
import io.actormesh.runtime.controller.PolicyController;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.health.NodeVitals;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.node.events.NodeConsumers;
import io.actormesh.runtime.node.keyed.KeyedServices;
import io.actormesh.runtime.node.keyed.StateHealth;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.runtime.view.LocalViews;
import io.actormesh.runtime.warmup.WarmUp;
import io.actormesh.throttle.quota.QuotaNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The components on a node's call path, created and wired in startup order. Calls flow from the
 * clients and the ingress through links to the host. Routing information flows from cluster
 * membership through the registry to the endpoints that clients pick from. Thread-safe.
 */
final class NodeParts {

  private final NodePlan plan;
  private final NodeState state = new NodeState();
  private final List<String> deploymentWarnings;
  private final NodeSystem node;
  private final NodeNetwork network;
  private final NodeServices services;

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  NodeParts(NodePlan plan, StartedParts started) {
    this.plan = plan;
    List<String> warnings = new ArrayList<>(NodeDirectories.takeOver(plan.settings()));
    PortMappingCheck.check(plan.settings())
        .ifPresent(
            finding ->
                warnings.add(
                    finding.path() + ": " + finding.problem() + ". " + finding.fix() + "."));
    this.deploymentWarnings = List.copyOf(warnings);
    this.node = new NodeSystem(plan, started);
    this.network = new NodeNetwork(plan, node, started);
    this.services = new NodeServices(plan, node, network, state, started);
  }

  NodePlan plan() {
    return plan;
  }

  /** Returns the warnings about the node's directories and ports that were found at startup. */
  List<String> deploymentWarnings() {
    return deploymentWarnings;
  }

  NodeSettings settings() {
    return plan.settings();
  }

  NodeState state() {
    return state;
  }

  String name() {
    return node.name();
  }

  NodeId id() {
    return node.id();
  }

  Ticker ticker() {
    return node.ticker();
  }

  /** Converts a {@link Ticker} reading, in nanoseconds, to wall-clock time. */
  Instant toInstant(long nanos) {
    return node.toInstant(nanos);
  }

  RandomGenerator random() {
    return node.random();
  }

  LinkLoops loops() {
    return node.loops();
  }

  ActorSystem<Void> system() {
    return node.actors();
  }

  PrometheusExporter exporter() {
    return node.exporter();
  }

  CallMetrics metrics() {
    return node.metrics();
  }

  Telemetry telemetry() {
    return node.telemetry();
  }

  CallTap tap() {
    return node.tap();
  }

  /**
   * Returns the mutual TLS credentials for traffic between nodes, or empty if cluster TLS is
   * disabled.
   */
  Optional<ClusterTls> tls() {
    return node.tls();
  }

  int clusterPort() {
    return node.clusterPort();
  }

  FormationSettings formation() {
    return node.config().formation();
  }

  Optional<RemovalExit> removalExit() {
    return node.config().removalExit();
  }

  Host host() {
    return network.host();
  }

  NettyLinkTransport transport() {
    return network.transport();
  }

  Membership membership() {
    return network.membership();
  }

  EndpointDirectory endpoints() {
    return network.endpoints();
  }

  CallerEvidence evidence() {
    return network.evidence();
  }

  EjectedEndpoints outliers() {
    return network.outliers();
  }

  HostingAuthorization authorization() {
    return network.authorization();
  }

  LinkDirectory links() {
    return network.links();
  }

  NodeRemoteClusters remoteClusters() {
    return network.remoteClusters();
  }

  PolicyController controller() {
    return network.controller();
  }

  /** Returns all nodes of the mesh, including this node. */
  List<MeshMember> members() {
    return network.members();
  }

  /** Returns the descriptor that this node publishes in the registry. */
  NodeDescriptor descriptor(int httpPort, int adminPort) {
    return network.descriptor(httpPort, adminPort);
  }

  ServiceDirectory directory() {
    return new ServiceDirectory(network.membership().registry(), network.endpoints());
  }

  QuotaNode quotas() {
    return services.quotas();
  }

  /**
   * Returns a predicate that tests whether this node belongs to a group defined in the policies.
   */
  OwnGroups groups() {
    return services.groups();
  }

  Clients clients() {
    return services.clients();
  }

  /** Returns the components that warm-up requests pass through. */
  WarmUp.Node warmUp() {
    return new WarmUp.Node(
        node.actors(),
        node.loops(),
        node.dispatchers(),
        node.streams(),
        services.environment(),
        plan().hostings().stream().anyMatch(hosting -> hosting.keyed().isPresent()));
  }

  NodeVitals vitals() {
    return services.vitals();
  }

  Externals externals() {
    return services.externals();
  }

  HostedHealth health() {
    return services.health();
  }

  SingletonServices singletons() {
    return services.singletons();
  }

  KeyedServices keyed() {
    return services.keyed();
  }

  ServiceHosting hosting() {
    return services.hosting();
  }

  NodeConsumers consumers() {
    return services.consumers();
  }

  LocalViews views() {
    return services.views();
  }

  CompletionStage<Done> startViews() {
    return services.startViews();
  }

  StateHealth stateHealth() {
    return services.stateHealth();
  }

  Entities entities(String service) {
    return services.entities(service);
  }

  /** Returns the clients that identify themselves as the given caller. */
  ServiceClients clientsOf(String caller) {
    return services.clientsOf(caller);
  }
}
