package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.Registry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.plan.Hosting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.Done;

/**
 * The services that a node is configured to host. If a service is incompatible with the version
 * hosted on other nodes, this node starts without that service. It starts the service once no other
 * node hosts the incompatible version. In a rolling update, the new contract therefore takes effect
 * when the last old node is replaced.
 */
public final class PlannedServices {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(PlannedServices.class);

  private final List<Hosting<?>> planned;
  private final Registry registry;
  private final Function<Hosting<?>, CompletionStage<Done>> starter;
  private final BooleanSupplier leaving;
  private final Set<Hosting<?>> selected = ConcurrentHashMap.newKeySet();
  private final Set<Hosting<?>> deferred = ConcurrentHashMap.newKeySet();

  /**
   * Creates an instance without starting any service.
   *
   * @param starter starts hosting a service without checking for conflicts
   * @param leaving returns whether the node is shutting down
   */
  PlannedServices(
      List<Hosting<?>> planned,
      Registry registry,
      Function<Hosting<?>, CompletionStage<Done>> starter,
      BooleanSupplier leaving) {
    this.planned = planned;
    this.registry = registry;
    this.starter = starter;
    this.leaving = leaving;
  }

  /**
   * Starts the selected services sequentially, unless an earlier call has selected them. Each
   * service is announced to the peers as soon as it has started.
   */
  CompletionStage<Done> host(Predicate<Hosting<?>> selection) {
    CompletionStage<Done> all = CompletableFuture.completedFuture(Done.getInstance());
    for (Hosting<?> hosting : planned) {
      if (selection.test(hosting) && selected.add(hosting)) {
        all = all.thenCompose(ignored -> hostOrDefer(hosting));
      }
    }
    return all.thenApply(
        hosted -> {
          if (!deferred.isEmpty()) {
            var unusedSubscription = registry.subscribe(this::retryDeferred);
          }
          return hosted;
        });
  }

  /**
   * Returns a warning for each configured service that currently conflicts with another node,
   * whether or not it is running on this node.
   */
  public List<String> warnings() {
    RegistrySnapshot snapshot = registry.snapshot();
    return planned.stream()
        .flatMap(
            hosting ->
                ContractConflict.find(hosting, snapshot)
                    .map(conflict -> conflict + consequence(hosting))
                    .stream())
        .toList();
  }

  private CompletionStage<Done> hostOrDefer(Hosting<?> hosting) {
    Optional<ContractConflict> conflict = blockingConflict(hosting, registry.snapshot());
    if (conflict.isEmpty()) {
      return starter.apply(hosting);
    }
    deferred.add(hosting);
    LOG.error("{}{}", conflict.get(), consequence(hosting));
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /**
   * Returns the conflict that prevents a service from being hosted, if any. Schema conflicts are
   * ignored for a singleton service. Pekko always assigns a singleton to the oldest candidate node,
   * so if that node declined to host it, the service would not run at all.
   */
  private static Optional<ContractConflict> blockingConflict(
      Hosting<?> hosting, RegistrySnapshot snapshot) {
    return hosting.placement().isSingle()
        ? ContractConflict.findPlacementConflict(hosting, snapshot)
        : ContractConflict.find(hosting, snapshot);
  }

  private String consequence(Hosting<?> hosting) {
    return deferred.contains(hosting)
        ? " This node will not host the service while other nodes host the conflicting version."
        : " Calls that the receiving node cannot decode are rejected.";
  }

  private void retryDeferred(RegistrySnapshot snapshot) {
    for (Hosting<?> hosting : List.copyOf(deferred)) {
      boolean canStart = !leaving.getAsBoolean() && blockingConflict(hosting, snapshot).isEmpty();
      if (canStart && deferred.remove(hosting)) {
        String service = hosting.contract().name();
        LOG.info(
            "Starting service '{}' on this node because it no longer conflicts with other nodes",
            service);
        starter.apply(hosting).exceptionally(failure -> onHostingFailed(service, failure));
      }
    }
  }

  private static Done onHostingFailed(String service, Throwable failure) {
    LOG.error("Failed to host service '{}'", service, failure);
    return Done.getInstance();
  }
}
