package io.actormesh.runtime.node.hosting;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.durable.DeclaredServices;
import io.actormesh.runtime.durable.DerivedState;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.NodeDeduplication;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.durable.NodeReminders;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.durable.store.HistoryChanges;
import io.actormesh.runtime.durable.store.StoreVerifier;
import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.events.delivery.DeliveryEnvironment;
import io.actormesh.runtime.events.delivery.KnownHistory;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.client.ProbeClients;
import io.actormesh.runtime.node.network.NodeNetwork;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.view.LocalViews;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The components of a node's keyed services, consumers and views. Thread-safe. */
public final class DurableParts {

  /** Queries use at most a third of the connections, so that they cannot starve the journal. */
  private static final int CONNECTIONS_PER_QUERY_THREAD = 3;

  public final DurableNode node;
  public final AccessGate accessGate;
  public final Optional<StoreVerifier> verifier;
  public final NodePersistence persistence;
  public final NodeConsumers consumers;
  public final LocalViews views;
  public final KeyedServices keyed;
  public final Optional<HistoryChanges> history;

  /**
   * Creates the components without accessing the database.
   *
   * @param clientsOf returns the clients of a service; not called before a service starts
   */
  public DurableParts(
      NodePlan plan,
      NodeSystem system,
      NodeNetwork network,
      Clients clients,
      Function<String, ServiceClients> clientsOf,
      BooleanSupplier leaving) {
    ActorSystem<Void> actors = system.actors;
    accessGate = network.accessGate;
    List<KeyedDefinition<?>> services =
        plan.hostings().stream()
            .filter(hosting -> hosting.keyed().isPresent())
            .<KeyedDefinition<?>>map(hosting -> define(hosting, clientsOf, actors))
            .toList();
    node =
        new DurableNode(
            actors,
            plan.settings(),
            plan.features().keyed(),
            plan.application(),
            plan.state(),
            services,
            system.timers,
            leaving);
    List<String> verified = PlannedStorage.verifiedServices(plan);
    verifier =
        verified.isEmpty()
            ? Optional.empty()
            : Optional.of(new StoreVerifier(node, verified, network.membership, system.random));
    var deduplication = new NodeDeduplication(node, system.metrics.idempotency(), system.random);
    persistence =
        new NodePersistence(
            node,
            network.host,
            new StoredDataAccess(network.accessGate, plan.policies()),
            new NodeReminders(node, NodeSystem.clock(), deduplication::stepRow),
            declaredServices(plan),
            () -> verifier.flatMap(StoreVerifier::notReadyReason));
    consumers =
        new NodeConsumers(
            actors,
            services,
            network.membership.registry(),
            new DeliveryEnvironment(
                system.timers,
                system.applicationClock,
                new KnownHistory(system.applicationClock),
                system.random,
                system.telemetry.tracing(),
                actors.dynamicAccess().classLoader(),
                system.dispatchers.limits().interruptAfter()));
    views =
        new LocalViews(
            plan.views(),
            service -> Hosting.find(plan.hostings(), service).isPresent(),
            new LocalViews.Environment(
                new ViewDatabase(
                    node, persistence, network.membership.whenServingWithoutMajority()),
                consumers,
                system.timers,
                system.applicationClock,
                node.blocking(),
                system.callbacks.executor(),
                Math.max(1, plan.settings().state().connections() / CONNECTIONS_PER_QUERY_THREAD)));

    if (plan.state().store().isPresent()) {
      clients.storeStepsIn(deduplication::stepRow);
    }
    keyed =
        new KeyedServices(
            node, network.host, network.membership, clients, persistence, deduplication, consumers);
    var derived = new DerivedState(system.timers, persistence, consumers, keyed::storingOwnerships);
    history = verifier.map(any -> new HistoryChanges(node, network.membership, derived));
  }

  private static DeclaredServices declaredServices(NodePlan plan) {
    Map<String, List<StoredType>> essential = new HashMap<>();
    // The mesh does not know the formats of the application's serializers.
    for (Hosting<?> hosting :
        plan.state().writesTypes() ? plan.hostings() : List.<Hosting<?>>of()) {
      String name = hosting.contract().name();
      essential.put(name, hosting.essential().apply(plan.state().typesOf(name)));
    }
    return new DeclaredServices(
        plan.declared().stream()
            .map(hosting -> hosting.contract().name())
            .collect(Collectors.toSet()),
        essential);
  }

  private static <C> KeyedDefinition<C> define(
      Hosting<C> hosting, Function<String, ServiceClients> clientsOf, ActorSystem<?> system) {
    String name = hosting.contract().name();
    return new KeyedDefinition<>(
        hosting.contract(),
        hosting.keyed().orElseThrow().field(),
        hosting.stored(),
        hosting.deduplicatesAll(),
        key -> hosting.create(clientsOf.apply(name), key),
        key -> hosting.create(new ProbeClients(clientsOf.apply(name), system.ignoreRef()), key));
  }
}
