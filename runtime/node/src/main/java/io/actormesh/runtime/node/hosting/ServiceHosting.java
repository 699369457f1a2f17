package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.Registry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.durable.NodeDeduplication;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.InstanceChange;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;

/** Hosts services and publishes their instances in the registry. */
public final class ServiceHosting {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ServiceHosting.class);

  private final NodePlan plan;
  private final Host host;
  private final Registry registry;
  private final NodeClients clients;
  private final SingletonServices singletons;
  private final DurableParts durable;
  private final HostedHealth health;
  private final BooleanSupplier leaving;
  private final PlannedServices planned;
  private final HostedServiceAttributes attributes = new HostedServiceAttributes();

  /**
   * Creates an instance and subscribes it to the host's instance changes.
   *
   * @param leaving returns whether the node is shutting down, in which case failures to update the
   *     registry are not logged
   */
  public ServiceHosting(
      NodePlan plan,
      Host host,
      Registry registry,
      NodeClients clients,
      SingletonServices singletons,
      DurableParts durable,
      HostedHealth health,
      BooleanSupplier leaving) {
    this.health = health;
    this.singletons = singletons;
    this.durable = durable;
    this.plan = plan;
    this.host = host;
    this.registry = registry;
    this.clients = clients;
    this.leaving = leaving;
    this.planned = new PlannedServices(plan.hostings(), registry, this::startService, leaving);
    host.addInstanceListener(this::publish);
  }

  /**
   * Starts the configured services. The returned stage completes when all of them have started and
   * the partitions of the keyed services have been allocated.
   */
  public CompletionStage<Done> hostPlanned() {
    return planned.host(any -> true).thenCompose(hosted -> durable.keyed.whenAllocated());
  }

  /** Starts the configured services that need no majority. */
  public CompletionStage<Done> hostStateless() {
    return planned.host(Hosting::isStateless);
  }

  /** Returns the services that were declared when the node was built. */
  public PlannedServices planned() {
    return planned;
  }

  /**
   * Starts hosting an additional service. The returned stage completes when every reachable node
   * can call the service.
   */
  public <C> CompletionStage<Done> host(Hosting<C> hosting) {
    Findings findings = new Findings();
    NodePlan.register(hosting.contract(), plan.policies(), findings);
    NodeDeduplication.check(hosting.contract(), false, plan.state(), findings);
    findings.throwIfAny();
    requireNotHosted(hosting);
    ContractConflict.find(hosting, registry.snapshot())
        .ifPresent(
            conflict -> {
              throw conflict.toException();
            });
    configureAttributes(hosting);
    return spawn(hosting)
        .thenCompose(spawned -> health.whenChecked())
        .thenCompose(checked -> awaitConfirmation());
  }

  /**
   * Stops hosting a service. Callers first stop routing to its instances, which then complete their
   * calls in flight.
   */
  public CompletionStage<Done> withdraw(String service) {
    if (singletons.isCandidate(service)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "service: "
                  + service
                  + " (expected: not a singleton service; drain the node to move a singleton)"));
    }
    if (durable.keyed.isRegistered(service)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "service: "
                  + service
                  + " (expected: not a keyed service; drain the node to move its entities)"));
    }
    health.stopChecks(service);
    return registry
        .publish(entry -> HostedEntries.withDraining(entry, service))
        .thenCompose(ignored -> host.withdraw(service, plan.settings().drain().timeout()))
        .thenCompose(withdrawn -> awaitConfirmation());
  }

  /**
   * Sets the load balancing weight of a service. The returned stage completes when every reachable
   * node has received the change.
   */
  public CompletionStage<Done> setWeight(String service, int weight) {
    int checked = Placement.requireWeight(weight);
    RegistrySnapshot snapshot = registry.snapshot();
    if (snapshot
        .entry(snapshot.self())
        .filter(entry -> entry.services().containsKey(service))
        .isEmpty()) {
      throw new IllegalArgumentException(
          "service: " + service + " (expected: a service hosted on this node)");
    }
    attributes.setWeight(service, checked);
    return registry.publish(attributes::applyTo).thenApply(confirmation -> Done.getInstance());
  }

  private CompletionStage<Done> startService(Hosting<?> hosting) {
    requireNotHosted(hosting);
    configureAttributes(hosting);
    if (hosting.keyed().isPresent()) {
      String name = hosting.contract().name();
      return durable.keyed.register(
          durable.node.service(name).orElseThrow(),
          labels -> attributes.setPartitionLabels(name, labels),
          () -> registry.publish(attributes::applyTo),
          () -> health.startChecks(name));
    }
    return hosting.placement().isSingle() ? singletons.registerCandidate(hosting) : spawn(hosting);
  }

  private void configureAttributes(Hosting<?> hosting) {
    String service = hosting.contract().name();
    attributes.configure(service, hosting.placement(), plan.settings().node().hosted(service));
  }

  private <C> CompletionStage<Done> spawn(Hosting<C> hosting) {
    ServiceClients serviceClients = clients.forService(hosting.contract().name());
    return host.host(hosting.contract(), () -> hosting.create(serviceClients))
        .thenApply(
            hosted -> {
              health.startChecks(hosting.contract().name());
              return Done.getInstance();
            });
  }

  /**
   * Throws an exception if a service is registered twice and either registration is a singleton.
   * {@link Host} detects duplicates only among local instances, and the singleton may be running on
   * another node.
   */
  private void requireNotHosted(Hosting<?> hosting) {
    String service = hosting.contract().name();
    boolean hosted = host.status().stream().anyMatch(status -> status.service().equals(service));
    if (singletons.isCandidate(service) || (hosted && hosting.placement().isSingle())) {
      throw new StartException(
          "Service '" + service + "' is already hosted on this node.", List.of(), null);
    }
  }

  /**
   * Publishes a no-op registry update and waits until the other nodes have confirmed it. Updates
   * are applied in order, so the confirmation also covers all earlier changes to this node's
   * instances.
   */
  public CompletionStage<Done> awaitConfirmation() {
    return registry.publish(entry -> entry).thenApply(confirmation -> Done.getInstance());
  }

  private void publish(InstanceChange change) {
    UnaryOperator<NodeEntry> update =
        HostedEntries.updateFor(change, () -> health.unhealthyReason(change.service()));
    var unused =
        registry
            .publish(entry -> attributes.applyTo(update.apply(entry)))
            .exceptionally(
                failure -> {
                  if (!leaving.getAsBoolean()) {
                    LOG.warn(
                        "Failed to publish {} to the other nodes: {}", change, failure.toString());
                  }
                  return null;
                });
  }
}
