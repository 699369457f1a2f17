package io.actormesh.runtime.durable;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.fault.FaultSetup;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.reminder.DeliveryReminders;
import io.actormesh.runtime.reminder.MeshMarkers;
import io.actormesh.runtime.reminder.OrderedWrites;
import io.actormesh.runtime.reminder.ReminderSender;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.reminder.StoredReminders;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.StepRow;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.DatabaseClock;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ScheduledTask;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reminders of the keyed services on this node. This class is thread-safe. */
public final class NodeReminders {

  /** The reminders of a contract, which are reused because they build a codec per operation. */
  private record Cached(ServiceContract<?> contract, StoredReminders<?> reminders) {}

  private final DurableNode node;
  private final BiFunction<String, String, StepRow> steps;
  private final DatabaseClock clock;

  /** The clock by which reminders are due. Markers and the clock warning use {@link #clock}. */
  private final InstantSource dueClock;

  private final Executor blocking;
  private final Optional<ReminderStore> store;
  private final OrderedWrites writes;
  private final MeshMarkers markers;
  private final CompletionStage<Void> closed;
  private final Map<String, ReminderSender<?>> senders = new ConcurrentHashMap<>();
  private final Map<String, Cached> byService = new ConcurrentHashMap<>();
  private volatile boolean suspended;

  /**
   * Creates the reminders of a node.
   *
   * @param steps returns the row for a persistence ID and a step's ID
   */
  public NodeReminders(
      DurableNode node, InstantSource nodeClock, BiFunction<String, String, StepRow> steps) {
    this.node = node;
    this.steps = steps;
    this.blocking = node.blocking();
    this.writes = new OrderedWrites(blocking);
    this.markers =
        new MeshMarkers(
            node.settings().cluster().name(), Membership.nodeId(node.system()).toString());
    this.store = node.state().store().map(backend -> backend.reminders(node.settings().state()));
    this.clock =
        new DatabaseClock(nodeClock, node.timers(), () -> store.orElseThrow().currentTimeMillis());
    this.dueClock = ApplicationClock.of(node.system()).shift(clock);
    this.closed =
        store
            .map(backend -> node.system().getWhenTerminated().thenRun(backend::close))
            .orElseGet(CompletableFuture::allOf);
  }

  /**
   * Returns a stage that completes when the store's connections have closed, which follows the
   * termination of the actor system. The embedded database writes to its file until its last
   * connection has closed.
   */
  public CompletionStage<Void> whenClosed() {
    return closed;
  }

  /**
   * Creates the {@link Reminders} instance that the entities of a service use to schedule
   * reminders.
   *
   * @param beforeChange runs on the calling thread, and throws to refuse a change
   * @param scope the delivery to which the caller is bound, or null
   */
  public <C> Reminders<C> of(
      ServiceContract<C> contract, Runnable beforeChange, @Nullable DeliveryScope scope) {
    Cached cached = byService.get(contract.name());
    if (cached == null || !cached.contract().equals(contract)) {
      cached = new Cached(contract, create(contract));
      byService.put(contract.name(), cached);
    }
    @SuppressWarnings("unchecked") // The reminders were created for this contract.
    StoredReminders<C> reminders = (StoredReminders<C>) cached.reminders();
    // An entity that has received a call of a delivery decides for itself whether it is a repeat.
    return reminders.forCaller(
        beforeChange,
        scope == null || scope.parent() != null ? null : new DeliveryReminders(scope, steps));
  }

  private <C> StoredReminders<C> create(ServiceContract<C> contract) {
    return new StoredReminders<>(
        contract,
        keyed(contract).field(),
        store(contract.name()),
        writes,
        dueClock,
        node.system().ignoreRef(),
        () -> {});
  }

  ReminderStore store(String service) {
    return store.orElseThrow(() -> remindersUnavailable(service));
  }

  DatabaseClock clock() {
    return clock;
  }

  OrderedWrites writes() {
    return writes;
  }

  private KeyedDefinition<?> keyed(ServiceContract<?> contract) {
    return node.service(contract.name())
        .filter(KeyedDefinition::stores)
        .orElseThrow(() -> remindersUnavailable(contract.name()));
  }

  private static IllegalStateException remindersUnavailable(String service) {
    return new IllegalStateException(
        "Reminders are not available for "
            + service
            + " (expected: Placement.keyed(...).storing(...) and a database configured in"
            + " actormesh.state)");
  }

  /**
   * Registers the sender of a service's reminders. The sender is active only while this node owns
   * partition 0 of the service, so that a single node sends the reminders.
   */
  public <C> void addSender(
      ServiceClient<C> client,
      KeyedDefinition<C> service,
      PartitionOwnership ownership,
      ReminderSender.Tasks tasks) {
    store
        .filter(reminderStore -> service.stores())
        .map(
            reminderStore ->
                new ReminderSender<>(
                    client,
                    service.field(),
                    reminderStore,
                    blocking,
                    dueClock,
                    node.timers(),
                    () -> !suspended && ownership.holdsFirstPartition(),
                    tasks,
                    FaultSetup.sourceOf(node.system())))
        .ifPresent(sender -> senders.put(client.contract().name(), sender));
  }

  /** Starts sending the reminders that are due, without waiting for their delivery. */
  public void sendDue() {
    senders.values().forEach(ReminderSender::tick);
  }

  /** Closes the store's surplus connections. Blocks. */
  void onDatabaseChecked() {
    store.ifPresent(ReminderStore::trim);
  }

  /** Sets whether this node refrains from sending reminders. */
  void setSuspended(boolean value) {
    suspended = value;
  }

  /**
   * Ignores the outcomes of the deliveries in flight, so that their reminders are sent again. The
   * stage completes when their calls have ended.
   */
  CompletableFuture<?> discardDeliveries() {
    return CompletableFuture.allOf(
        senders.values().stream()
            .map(ReminderSender::discardDeliveries)
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Cancels the calls of the deliveries in flight. */
  void cancelDeliveries() {
    senders.values().forEach(ReminderSender::cancelDeliveries);
  }

  /** Returns whether a change of a reminder is running or waiting. */
  boolean isWriting() {
    return !writes.isIdle() || senders.values().stream().anyMatch(ReminderSender::isWriting);
  }

  /** Returns whether no reminder is being read or delivered. */
  boolean isIdle() {
    return senders.values().stream().allMatch(ReminderSender::isIdle);
  }

  /** Returns the next delivery of each service, and starts the due ones. Blocks. */
  public List<ScheduledTask> pollTasks() {
    if (!writes.isIdle()) {
      return List.of(ScheduledTask.running("the scheduling of a reminder"));
    }
    return senders.values().stream().flatMap(sender -> sender.pollNextTask().stream()).toList();
  }

  /** Returns the number of delivery attempts that this node has completed. */
  public long attempts() {
    return senders.values().stream().mapToLong(ReminderSender::attempts).sum();
  }

  boolean canDeliver(String service, String type) {
    ReminderSender<?> sender = senders.get(service);
    return sender != null && sender.canDeliver(type);
  }

  /**
   * Returns the number of overdue reminders by service. Only the services for which this node is
   * the active sender are included. This method blocks.
   */
  Map<String, Long> countOverdue() {
    return activeSenders()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().countOverdue()));
  }

  /**
   * Returns a warning for each other mesh that runs the same service on the same database. Only the
   * services for which this node is the active reminder sender are checked. This method blocks.
   */
  List<String> sharedDatabaseWarnings() {
    Set<String> services = activeSenders().map(Map.Entry::getKey).collect(Collectors.toSet());
    List<String> warnings = new ArrayList<>();
    store
        .map(opened -> markers.update(opened, services, clock.millis()))
        .orElse(Map.of())
        .forEach(
            (service, others) ->
                others.forEach(other -> warnings.add(sharedDatabaseWarning(other, service))));
    return warnings;
  }

  private String sharedDatabaseWarning(String otherMesh, String service) {
    if (otherMesh.equals(node.settings().cluster().name())) {
      return String.format(
          Locale.ROOT,
          "Another mesh with the name '%s' also runs %s on this database, so its entities run"
              + " twice and can return outdated state. Set actormesh.discovery so that the nodes"
              + " form one mesh, or give each mesh its own database or schema.",
          otherMesh,
          service);
    }
    return String.format(
        Locale.ROOT,
        "The mesh '%s' also runs %s on this database, so reminders are sent twice and writes"
            + " conflict. Give each mesh its own database or schema.",
        otherMesh,
        service);
  }

  private Stream<Map.Entry<String, ReminderSender<?>>> activeSenders() {
    return senders.entrySet().stream().filter(entry -> entry.getValue().isActiveSender());
  }
}
