package io.actormesh.runtime.durable;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.EntityServer;
import io.actormesh.runtime.entity.LifecycleTasks;
import io.actormesh.runtime.entity.LocalEntities;
import io.actormesh.runtime.entity.RoutedEntities;
import io.actormesh.runtime.entity.StoredEntities;
import io.actormesh.runtime.entity.verify.NodeVerification;
import io.actormesh.runtime.entity.verify.ServiceVerification;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Prepares and monitors the database of a node's keyed services, and serves requests to list,
 * inspect, passivate and erase their entities.
 */
public final class NodePersistence {

  /** The time after which the node starts its services although the store's warm-up still runs. */
  private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(10);

  private final DurableNode node;
  private final StoredDataAccess access;
  private final NodeReminders reminders;
  private final Executor blocking;
  private final StateHealth health;
  private final NodeVerification verification;
  private final StoredDataChecks dataChecks;

  @GuardedBy("this") private @Nullable CompletionStage<Done> prepared;

  @GuardedBy("this") private @Nullable EntityServer server;

  private volatile boolean warmedUp;

  /**
   * Creates an instance without connecting to the database.
   *
   * @param unverified supplies the reason why the node may not use its database, if any
   */
  public NodePersistence(
      DurableNode node,
      Host host,
      StoredDataAccess access,
      NodeReminders reminders,
      DeclaredServices declared,
      Supplier<Optional<String>> unverified) {
    this.node = node;
    this.access = access;
    this.reminders = reminders;
    this.blocking = node.blocking();
    this.health = new StateHealth(host::persistenceStats, reminders, node, unverified);
    this.dataChecks = new StoredDataChecks(node, health, reminders, declared);
    this.verification = new NodeVerification(node.system(), blocking, node.timers());
  }

  public NodeReminders reminders() {
    return reminders;
  }

  /** Returns the database's clock, which blocks until the first database check has succeeded. */
  public InstantSource databaseClock() {
    return reminders.clock();
  }

  public NodeVerification verification() {
    return verification;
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
          node.state()
              .store()
              .map(this::prepare)
              .orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
    }
    return prepared;
  }

  /**
   * Checks that a service reaches and can read the data that it has stored. Call it after {@link
   * #prepare}.
   *
   * @param isHosted tests whether any node of the mesh hosts a service
   * @return a stage that fails if the service must not start
   */
  public CompletionStage<Void> checkStoredData(
      KeyedDefinition<?> service, Predicate<String> isHosted) {
    return dataChecks.check(service, isHosted);
  }

  public StoredDataChecks dataChecks() {
    return dataChecks;
  }

  /** Returns whether the database is prepared and healthy, so that an entity can recover. */
  public boolean canRecover() {
    return warmedUp && health.notReadyReason().isEmpty() && health.outage().isEmpty();
  }

  private CompletionStage<Done> prepare(StateStore store) {
    StateSettings settings = node.settings().state();
    return CompletableFuture.runAsync(() -> store.prepare(settings), blocking)
        .thenCompose(tables -> health.start(() -> store.database(node.system(), settings)))
        .whenComplete(
            (checked, failure) ->
                health.database().ifPresent(db -> verification.start(db.snapshots())))
        .thenCompose(
            checked ->
                health.notReadyReason().isEmpty()
                    ? warmUp(store)
                    : CompletableFuture.completedFuture(checked));
  }

  private CompletionStage<Done> warmUp(StateStore store) {
    CompletableFuture<Done> ended =
        store.warmUp(node.system(), node.settings().state()).toCompletableFuture();
    var unused = ended.thenRun(() -> warmedUp = true);
    return node.timers().completeOnTimeout(ended, Done.getInstance(), WARM_UP_TIMEOUT);
  }

  /**
   * Starts serving requests to list, inspect, passivate and erase the entities of a keyed service.
   */
  public synchronized void serveEntities(
      KeyedDefinition<?> service,
      PartitionOwnership ownership,
      Entities routed,
      Supplier<String> nodeName) {
    if (server == null) {
      server = EntityServer.start(node.system(), access);
    }
    ServiceVerification verified =
        verification.add(service, routed::passivate, RoutedEntities.selfAddress(node.system()));
    server.add(
        service.name(),
        new LocalEntities(ownership, () -> storedEntities(service), verified, blocking, nodeName));
    if (service.stores() && node.state().store().isPresent()) {
      server.watchErasures(service.name(), node.timers());
    }
  }

  /** Returns the handler of a service's expiries, and of the erasures after its deletions. */
  public LifecycleTasks lifecycleTasks(RoutedEntities entities) {
    return new LifecycleTasks(
        entities, () -> health.database().orElseThrow().lifecycle(), reminders.writes());
  }

  /** Continues the erasures that a failure or a crash has interrupted. Does not block. */
  public synchronized void resumeErasures() {
    if (server != null) {
      server.resumeErasures();
    }
  }

  private <C> StoredEntities storedEntities(KeyedDefinition<C> definition) {
    String service = definition.name();
    StateDatabase database =
        health
            .database()
            .filter(any -> definition.stores())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "Service "
                            + service
                            + " does not store state in the database configured in"
                            + " actormesh.state"));
    return new StoredEntities(
        service,
        key -> PersistenceIds.of(node.system(), () -> definition.behavior().apply(key)),
        database,
        new StateSerializer(node.state().types()),
        reminders.store(service),
        reminders.writes(),
        type -> reminders.canDeliver(service, type),
        blocking,
        node.timers());
  }
}
