package io.actormesh.runtime.node.keyed;

import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.entity.EntityServer;
import io.actormesh.runtime.entity.LocalEntities;
import io.actormesh.runtime.entity.StoredEntities;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.node.Hosting;
import io.actormesh.runtime.node.NodePlan;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * Prepares and monitors the database of a node's keyed services, and serves requests to list,
 * inspect, passivate and erase their entities.
 */
public final class NodePersistence {

  /** The maximum duration of the JIT warm-up of the database access code. */
  private static final Duration MAX_WARM_UP = Duration.ofSeconds(10);

  /**
   * The time added to the warm-up duration to obtain its timeout. The first iterations can overrun
   * the duration because they load classes.
   */
  private static final Duration WARM_UP_MARGIN = Duration.ofSeconds(10);

  private final ActorSystem<Void> system;
  private final NodePlan plan;
  private final StoredDataAccess access;
  private final NodeReminders reminders;
  private final Executor blocking;
  private final StateHealth health;
  private @Nullable CompletionStage<Done> prepared;
  private @Nullable EntityServer server;

  /**
   * Creates an instance without connecting to the database.
   *
   * @param shuttingDown returns whether the node is shutting down
   */
  public NodePersistence(
      ActorSystem<Void> system,
      NodePlan plan,
      Host host,
      NodeReminders reminders,
      BiConsumer<Duration, Runnable> timer,
      BooleanSupplier shuttingDown) {
    this.system = system;
    this.plan = plan;
    this.access = new StoredDataAccess(host.access(), plan.policies());
    this.reminders = reminders;
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    this.health =
        new StateHealth(
            host::persistenceStats,
            reminders,
            new StateHealth.Threads(blocking, timer, shuttingDown));
  }

  public StateHealth health() {
    return health;
  }

  /**
   * Prepares the database tables, starts the database health checks and runs the warm-up. This is
   * done only once per node. The returned stage fails if the schema is invalid, but not if the
   * database is unreachable.
   */
  public synchronized CompletionStage<Done> prepare() {
    if (prepared == null) {
      prepared =
          plan.state()
              .store()
              .map(this::prepare)
              .orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
    }
    return prepared;
  }

  private CompletionStage<Done> prepare(StateStore store) {
    StateSettings settings = plan.settings().state();
    return CompletableFuture.runAsync(() -> store.prepare(settings), blocking)
        .thenCompose(tables -> health.start(() -> store.database(system, settings)))
        .thenCompose(
            checked ->
                health.notReadyReason().isEmpty()
                    ? warmUp(store)
                    : CompletableFuture.completedFuture(checked));
  }

  private CompletionStage<Done> warmUp(StateStore store) {
    Duration duration = Collections.min(List.of(plan.settings().warmUp(), MAX_WARM_UP));
    return store
        .warmUp(system, plan.settings().state(), duration)
        .toCompletableFuture()
        .completeOnTimeout(
            Done.getInstance(), WARM_UP_MARGIN.plus(duration).toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Starts serving requests to list, inspect, passivate and erase the entities of a keyed service.
   */
  synchronized void serveEntities(
      Hosting<?> hosting, ServiceClients clients, PartitionOwnership ownership) {
    if (server == null) {
      server = EntityServer.start(system, access);
    }
    server.add(
        hosting.contract().name(),
        new LocalEntities(ownership, () -> storedEntities(hosting, clients), blocking));
  }

  private <C> StoredEntities storedEntities(Hosting<C> hosting, ServiceClients clients) {
    String service = hosting.contract().name();
    StateDatabase database =
        health
            .database()
            .filter(any -> !hosting.keyed().orElseThrow().stored().isEmpty())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "Service "
                            + service
                            + " does not store state in the database configured in"
                            + " actormesh.state"));
    return new StoredEntities(
        service,
        key -> PersistenceIds.of(system, () -> hosting.create(clients, key)),
        database,
        new StateSerializer(plan.state().types()),
        reminders.store(service),
        reminders.writes(),
        type -> reminders.canDeliver(service, type),
        blocking);
  }
}
