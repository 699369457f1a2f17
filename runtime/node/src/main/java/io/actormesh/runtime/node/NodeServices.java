package io.actormesh.runtime.node;

import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.ClientStreams;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.HedgeTimer;
import io.actormesh.runtime.codec.Codecs;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.events.delivery.DeliveryEnvironment;
import io.actormesh.runtime.external.ExternalEnvironment;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.health.HealthThreads;
import io.actormesh.runtime.health.NodeVitals;
import io.actormesh.runtime.host.CallContexts;
import io.actormesh.runtime.node.StartedParts.StopPhase;
import io.actormesh.runtime.node.events.ConsumerReporting;
import io.actormesh.runtime.node.events.NodeConsumers;
import io.actormesh.runtime.node.events.NodeViews;
import io.actormesh.runtime.node.events.TopicEnvironment;
import io.actormesh.runtime.node.keyed.KeyedServices;
import io.actormesh.runtime.node.keyed.NodeDeduplication;
import io.actormesh.runtime.node.keyed.NodePersistence;
import io.actormesh.runtime.node.keyed.NodeReminders;
import io.actormesh.runtime.node.keyed.StateHealth;
import io.actormesh.runtime.view.LocalViews;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.PooledByteBufAllocator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The components that call and host services on a node. Thread-safe. */
final class NodeServices {

  private static final Logger LOG = LoggerFactory.getLogger(NodeServices.class);

  private final QuotaNode quotas;
  private final OwnGroups groups;
  private final ClientEnvironment environment;
  private final Clients clients;
  private final NodeVitals vitals;
  private final Externals externals;
  private final HostedHealth health;
  private final SingletonServices singletons;
  private final KeyedServices keyed;
  private final NodePersistence persistence;
  private final NodeConsumers consumers;
  private final NodeViews views;
  private final Function<String, RoutedEntities> entities;
  private final NodeClients nodeClients;
  private final ServiceHosting hosting;

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  NodeServices(
      NodePlan plan, NodeSystem node, NodeNetwork network, NodeState state, StartedParts started) {
    this.quotas = new QuotaNode(node.id().address(), node.ticker().nowNanos());
    this.groups = new OwnGroups(plan.settings().node(), plan.policies().groups());
    this.environment = environment(plan, node, network, quotas, groups);
    this.clients = started.add("clients", CallLayers.clients(environment), Clients::close);
    this.vitals =
        started.add(
            "vitals",
            StopPhase.MONITOR,
            new NodeVitals(
                node.ticker(),
                MonitoredPools.of(
                    node.actors(),
                    node.dispatchers(),
                    node.loops().all(),
                    List.of(node.callbacks().executor(), clients.completions()))),
            NodeServices::stopVitals);
    this.externals =
        started.add("external services", externals(plan, node, network, clients), Externals::close);
    externals.start();
    AccessExemptions.of(plan).forEach(exemption -> LOG.warn("{}", exemption));
    NodeReminders reminders =
        started.add(
            "reminder store",
            StopPhase.DEFAULT,
            new NodeReminders(node.actors(), plan, NodeSystem.clock()),
            NodeReminders::whenClosed);
    this.entities =
        service ->
            new RoutedEntities(node.actors(), network.membership().registry()::snapshot, service);
    this.persistence =
        new NodePersistence(
            node.actors(), plan, network.host(), reminders, node::schedule, state::isLeaving);
    this.nodeClients =
        new NodeClients(
            clients,
            externals,
            reminders,
            entities,
            this::views,
            new StoredDataAccess(network.accessGate(), plan.policies()));
    this.consumers =
        started.add(
            "event consumers",
            StopPhase.CALLER,
            new NodeConsumers(
                node.actors(), plan, nodeClients, network.membership().registry(), delivery(node)),
            all -> all.stopAll(Duration.ZERO));
    this.views =
        started.add(
            "views",
            StopPhase.CALLER,
            new NodeViews(
                node.actors(),
                plan,
                persistence,
                consumers,
                delivery(node),
                node.callbacks().executor()),
            NodeViews::stop);
    if (plan.state().store().isPresent()) {
      ConsumerReporting.start(
          node.actors(),
          consumers,
          network.membership().registry(),
          node.metrics().sources(),
          NodeSystem.clock(),
          node::schedule);
    }
    plan.topics()
        .bind(
            new TopicEnvironment(
                nodeClients,
                consumers,
                persistence.health()::database,
                network.membership().registry()::snapshot,
                plan.application().getInt("actormesh.keyed.partitions"),
                node.actors().dispatchers().lookup(DispatcherSelector.blocking()),
                node::schedule,
                node.ticker(),
                NodeSystem.clock(),
                state::isLeaving),
            plan.hostings());
    this.health =
        started.add(
            "health checks",
            new HostedHealth(
                plan,
                network.host(),
                network.membership().registry(),
                new HealthThreads(
                    node.actors().dispatchers().lookup(DispatcherSelector.blocking()),
                    node::schedule,
                    node.random())),
            HostedHealth::close);
    this.singletons =
        new SingletonServices(
            node.actors(), plan, network.host(), network.membership(), nodeClients, health);
    this.keyed =
        new KeyedServices(
            node.actors(),
            plan,
            network.host(),
            network.membership(),
            nodeClients,
            health,
            persistence,
            new NodeDeduplication(
                node.actors(),
                plan,
                node.metrics().idempotency(),
                node.random(),
                node::schedule,
                state::isLeaving),
            consumers,
            node::schedule);
    this.hosting =
        new ServiceHosting(
            plan,
            network.host(),
            network.membership().registry(),
            nodeClients,
            singletons,
            keyed,
            health,
            state::isLeaving);
  }

  private static DeliveryEnvironment delivery(NodeSystem node) {
    return new DeliveryEnvironment(
        node.ticker(),
        NodeSystem.clock(),
        node.random(),
        node::schedule,
        node.telemetry().tracing(),
        node.actors().dynamicAccess().classLoader());
  }

  private static Externals externals(
      NodePlan plan, NodeSystem node, NodeNetwork network, Clients clients) {
    Executor blocking = node.actors().dispatchers().lookup(DispatcherSelector.blocking());
    return new Externals(
        node.actors(),
        plan.application().getConfig("actormesh.external"),
        new ExternalEnvironment(
            node.loops(),
            new HttpTransport(node.loops(), node.ticker(), blocking),
            node.ticker(),
            node.random(),
            node::schedule,
            node.callbacks().executor(),
            clients,
            network.endpoints(),
            plan.policies(),
            network.accessGate()));
  }

  private static CompletionStage<Done> stopVitals(NodeVitals vitals) {
    vitals.close();
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  private static ClientEnvironment environment(
      NodePlan plan, NodeSystem node, NodeNetwork network, QuotaNode quotas, OwnGroups groups) {
    return new ClientEnvironment(
        new ClientEnvironment.Node(
            node.name(),
            node.ticker(),
            node.random(),
            node::schedule,
            plan.settings().node().faults(),
            groups,
            HedgeTimer.on(node.loops())),
        new ClientEnvironment.Routing(
            network.endpoints()::route, network.links()::linkTo, plan.policies(), quotas),
        new ClientEnvironment.Encoding(
            name -> Codecs.named(name, node.references()),
            PooledByteBufAllocator.DEFAULT,
            new ClientStreams(
                node.streams(), PooledByteBufAllocator.DEFAULT, node.config().subscribeTimeout()),
            node.actors().ignoreRef()),
        new ClientEnvironment.Futures(
            node.callbacks().executor(),
            node.callbacks().completions(),
            CallbackExecutor.MAX_COMPLETION_THREADS),
        new ClientEnvironment.Observation(
            node.metrics(),
            CallContexts::of,
            network.host().overloadPropagation(),
            node.tap(),
            node.telemetry().tracing()));
  }

  QuotaNode quotas() {
    return quotas;
  }

  /**
   * Returns a predicate that tests whether this node belongs to a group defined in the policies.
   */
  OwnGroups groups() {
    return groups;
  }

  /** Returns the dependencies that are shared by all service clients. */
  ClientEnvironment environment() {
    return environment;
  }

  Clients clients() {
    return clients;
  }

  NodeVitals vitals() {
    return vitals;
  }

  Externals externals() {
    return externals;
  }

  HostedHealth health() {
    return health;
  }

  SingletonServices singletons() {
    return singletons;
  }

  KeyedServices keyed() {
    return keyed;
  }

  ServiceHosting hosting() {
    return hosting;
  }

  NodeConsumers consumers() {
    return consumers;
  }

  LocalViews views() {
    return views.local();
  }

  CompletionStage<Done> startViews() {
    return views.start();
  }

  StateHealth stateHealth() {
    return persistence.health();
  }

  Entities entities(String service) {
    return entities.apply(service);
  }

  ServiceClients clientsOf(String caller) {
    return nodeClients.forService(caller);
  }
}
