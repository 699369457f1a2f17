package io.actormesh.runtime.events.consumer;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.actormesh.membership.Registry;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.delivery.DeliveryEnvironment;
import io.actormesh.runtime.events.delivery.Nudge;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.fault.FaultSetup;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.ScheduledTask;
import io.actormesh.runtime.state.StateDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event consumers of a node. Thread-safe. */
public final class NodeConsumers implements Consumers {
  private static final Logger LOG = LoggerFactory.getLogger(NodeConsumers.class);

  /** The maximum time for which a stopping consumer waits for its deliveries in flight. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;

  private final DeliveryEnvironment environment;
  private final Executor blocking;
  private final ConsumerSources sources;
  private final PrefixOverlap overlap;
  private final Map<String, LocalConsumer> consumers = new ConcurrentSkipListMap<>();
  private final Map<String, RegistrationGate> gates = new ConcurrentHashMap<>();
  private final ConsumerWatch watch;
  private final ConsumerOperations operations;
  private final Registry registry;
  private final Nudges nudges;
  private final AtomicLong discards = new AtomicLong();

  /**
   * The first registration attempts of the consumers that were added before their source started.
   */
  private final Map<LocalConsumer, CompletableFuture<?>> starting = new ConcurrentHashMap<>();

  private volatile Optional<ConsumerStore> store = Optional.empty();
  private volatile Runnable publishLabels = () -> {};
  private volatile boolean closed;

  /** Creates an instance without consumers. An added consumer starts together with its source. */
  public NodeConsumers(
      ActorSystem<?> system,
      List<KeyedDefinition<?>> services,
      Registry registry,
      DeliveryEnvironment environment) {
    this.system = system;

    this.environment = environment;
    this.registry = registry;
    this.nudges = new Nudges(system, registry, this::onNudged);
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    List<KeyedDefinition<?>> storing = services.stream().filter(KeyedDefinition::stores).toList();
    this.sources = new ConsumerSources(storing);
    this.overlap = new PrefixOverlap(system, storing);
    this.watch = new ConsumerWatch(consumers, sources::hasStarted, environment.timers(), blocking);
    this.operations =
        new ConsumerOperations(
            () -> store,
            registry::snapshot,
            name -> lanes(name).limits().isPresent(),
            ApplicationClock.of(system));
  }

  /**
   * Registers the consumers of a keyed service, before the service accepts calls on this node.
   *
   * @param publish publishes the {@link #labels} of this node's services
   * @return a stage that fails if a consumer is invalid, but not if the database is unreachable
   */
  public CompletionStage<?> onServiceStarting(
      KeyedDefinition<?> definition,
      PartitionOwnership ownership,
      Optional<StateDatabase> database,
      Runnable publish) {
    String service = definition.name();
    if (database.isEmpty() || !sources.contains(service)) {
      return CompletableFuture.completedFuture(Done.done());
    }
    publishLabels = publish;
    openStore(database.get());
    sources.onStarted(
        service,
        () ->
            ConsumedService.inspect(system, definition, ownership, database.get())
                .thenCompose(overlap::check));
    List<LocalConsumer> waiting =
        starting.keySet().stream().filter(it -> it.settings().service().equals(service)).toList();
    return CompletableFuture.allOf(
        waiting.stream().map(starting::remove).toArray(CompletableFuture<?>[]::new));
  }

  /** Returns the rejection for calls to a service whose events a consumer would miss, or null. */
  public Supplier<@Nullable Refusal> registrationCheck(String service) {
    return gateOf(service)::check;
  }

  private RegistrationGate gateOf(String service) {
    return gates.computeIfAbsent(service, any -> new RegistrationGate());
  }

  private synchronized void openStore(StateDatabase database) {
    if (store.isEmpty()) {
      try {
        ConsumerStore opened = database.consumers();
        store = Optional.of(opened);
        watch.start(opened);
      } catch (IllegalArgumentException unsupported) {
        // The inspection of the source reports this if there is a consumer.
        LOG.debug("Event consumers are not available: {}", unsupported.getMessage());
      }
    }
  }

  @Override
  public CompletionStage<Done> add(ConsumerSettings settings, EventProcessor processor) {
    return add(settings, List.of(), processor);
  }

  @Override
  public synchronized CompletionStage<Done> add(
      ConsumerSettings settings, List<Class<?>> types, EventProcessor processor) {
    boolean sourceStarted = sources.hasStarted(settings.service());
    CompletionStage<ConsumedService> source = sources.get(settings.service());
    FaultSource faults = FaultSetup.sourceOf(system);
    EventProcessor receiver =
        faults == null ? processor : new RepeatingProcessor(processor, settings.service(), faults);
    LocalConsumer consumer =
        new LocalConsumer(
            settings, receiver, environment, blocking, gateOf(settings.service()), nudges);
    if (closed) {
      var unused = consumer.stop(Duration.ZERO);
      return consumer.registered();
    }
    if (consumers.putIfAbsent(settings.name(), consumer) != null) {
      throw new IllegalArgumentException(
          "The consumer '" + settings.name() + "' already runs on this node");
    }
    CompletionStage<?> attempt =
        source
            .thenAcceptAsync(
                service -> {
                  types.forEach(service::requireEventsOf);
                  consumer.start(service);
                },
                blocking)
            .exceptionally(failure -> onInvalid(consumer, failure));
    if (sourceStarted) {
      publishLabels.run();
    } else {
      starting.put(consumer, attempt.toCompletableFuture());
    }
    return consumer.registered();
  }

  private Void onInvalid(LocalConsumer consumer, Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    String heading = "Failed to start the consumer '" + consumer.settings().name() + "'.";
    LOG.error("{} {}", heading, cause.getMessage());
    consumers.remove(consumer.settings().name(), consumer);
    publishLabels.run();
    consumer.registered().completeExceptionally(cause);
    throw new StartRejectedException(heading, List.of(String.valueOf(cause.getMessage())), cause);
  }

  /** Returns the registry labels that list this node's consumers of a service. */
  public Map<String, String> labels(String service) {
    if (store.isEmpty() || !sources.contains(service)) {
      return Map.of();
    }
    return ConsumerHosts.labels(
        consumers.values().stream()
            .map(LocalConsumer::settings)
            .filter(settings -> settings.service().equals(service))
            .map(ConsumerSettings::name));
  }

  /** Returns whether this node runs a consumer of the given service's events. */
  public boolean isSource(String service) {
    return consumers.values().stream()
        .anyMatch(consumer -> consumer.settings().service().equals(service));
  }

  /** Returns whether this node runs a consumer or has seen one in the database. */
  public boolean anyKnown() {
    return !consumers.isEmpty() || watch.anyRegistered();
  }

  /** Returns the current problems of the consumers of this node's services. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    watch.warning().ifPresent(warnings::add);
    consumers.values().forEach(consumer -> consumer.warning().ifPresent(warnings::add));
    return warnings;
  }

  @Override
  public CompletionStage<Done> stop(String name) {
    LocalConsumer consumer = consumers.get(name);
    if (consumer == null) {
      return CompletableFuture.completedFuture(Done.done());
    }
    return consumer
        .stop(STOP_TIMEOUT)
        .whenComplete(
            (done, failure) -> {
              consumers.remove(name, consumer);
              publishLabels.run();
            });
  }

  /**
   * Stops all consumers. The stage completes when their deliveries in flight are acknowledged, or
   * after the shorter of {@code timeout} and 5 seconds.
   */
  public synchronized CompletionStage<Done> stopAll(Duration timeout) {
    closed = true;
    watch.stop();
    Duration limit = timeout.compareTo(STOP_TIMEOUT) < 0 ? timeout : STOP_TIMEOUT;
    return CompletableFuture.allOf(
            consumers.values().stream()
                .map(consumer -> consumer.stop(limit).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> Done.done());
  }

  /**
   * Stops all deliveries until {@link #resumeAll}. The stage completes when the deliveries in
   * flight are acknowledged, or after 5 seconds.
   */
  public CompletionStage<?> suspendAll() {
    return CompletableFuture.allOf(
        consumers.values().stream()
            .map(consumer -> consumer.suspend(STOP_TIMEOUT).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Restarts the consumers from the pending events in the database. Blocks. */
  public void resumeAll() {
    consumers.values().forEach(LocalConsumer::resume);
  }

  /**
   * Abandons all deliveries and acknowledgements until {@link #restartAll}. Their events stay
   * pending. The stage completes when the deliveries in flight have ended.
   */
  public CompletableFuture<?> discardAll() {
    discards.incrementAndGet();
    return CompletableFuture.allOf(
        consumers.values().stream()
            .map(LocalConsumer::discard)
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public BooleanSupplier watchDiscards() {
    long before = discards.get();
    return () -> discards.get() != before;
  }

  @Override
  public long tenure(String name, String key) {
    LocalConsumer consumer = consumers.get(name);
    return consumer == null ? RetryState.NO_TENURE : consumer.tenure(key);
  }

  @Override
  public LaneSettings lanes(String name) {
    LocalConsumer consumer = consumers.get(name);
    return consumer == null ? LaneSettings.NONE : consumer.settings().lanes();
  }

  @Override
  public Map<String, Integer> overruns(String name) {
    LocalConsumer consumer = consumers.get(name);
    return consumer == null ? Map.of() : consumer.overruns();
  }

  @Override
  public void wakeLane(String name, String lane) {
    LocalConsumer consumer = consumers.get(name);
    if (consumer != null) {
      nudges.send(consumer.settings().service(), new Nudge(name, List.of(lane), List.of()));
    }
  }

  private void onNudged(Nudge nudge) {
    LocalConsumer consumer = consumers.get(nudge.consumer());
    if (consumer != null) {
      consumer.onNudged(nudge.lanes(), nudge.keys());
    }
  }

  /** Restarts the consumers after {@link #discardAll}, without blocking. */
  public void restartAll() {
    environment.history().onChanged();
    consumers.values().forEach(LocalConsumer::restart);
  }

  @Override
  public List<ConsumerStats> stats() {
    return consumers.values().stream().map(LocalConsumer::stats).toList();
  }

  /**
   * Returns the names of the consumers that have pending events outside paused lanes, or whose
   * registration is incomplete. Unlike {@link #status}, the result is never cached. Blocks.
   */
  public Set<String> behind() {
    return operations.behind(
        consumers.keySet(), consumer -> tasks(store.orElseThrow()).isBehind(consumer));
  }

  /** Returns the pending deliveries, and starts the due ones. Blocks. */
  public List<ScheduledTask> pollTasks() {
    return store.map(opened -> tasks(opened).poll()).orElse(List.of());
  }

  private ConsumerTasks tasks(ConsumerStore opened) {
    // The relay of a subscription is a service with the name of its consumer.
    Predicate<String> isSubscriber =
        name -> registry.snapshot().instances(name).stream().anyMatch(ServiceInstance::selectable);
    return new ConsumerTasks(opened, consumers, isSubscriber, environment.clock());
  }

  @Override
  public CompletionStage<Done> remove(String name) {
    return CompletableFuture.runAsync(() -> operations.remove(name), blocking)
        .thenApply(removed -> Done.done());
  }

  @Override
  public CompletionStage<List<ConsumerStatus>> status() {
    return supplyAsync(operations::status, blocking);
  }

  @Override
  public CompletionStage<List<ConsumerStatus>> statusWithoutCounts() {
    return supplyAsync(operations::statusWithoutCounts, blocking);
  }

  /** Returns the statuses for the metrics, without a query while no event is pending. */
  public CompletionStage<List<ConsumerStatus>> recentStatus() {
    return supplyAsync(
        () ->
            store.map(watch::registered).orElse(List.of()).stream()
                .map(operations::recentStatus)
                .toList(),
        blocking);
  }

  @Override
  public CompletionStage<List<ParkedKey>> parked(String name, String after, int limit) {
    return supplyAsync(() -> operations.parked(name, after, limit), blocking);
  }

  @Override
  public CompletionStage<Integer> retry(String name, @Nullable String key) {
    return supplyAsync(() -> operations.retry(name, key), blocking);
  }

  @Override
  public CompletionStage<Boolean> skip(String name, String key, long sequenceNumber) {
    return supplyAsync(() -> operations.skip(name, key, sequenceNumber), blocking);
  }

  @Override
  public CompletionStage<Integer> change(
      String consumer, ConsumerChange change, String key, long sequenceNumber) {
    // The other nodes learn of a pause from their next check.
    Duration delay =
        change == ConsumerChange.PAUSE ? ConsumerWatch.INTERVAL.plusSeconds(1) : Duration.ZERO;
    return supplyAsync(() -> operations.change(consumer, change, key, sequenceNumber), blocking)
        .thenApplyAsync(count -> count, environment.timers().delayedExecutor(delay, blocking));
  }

  @Override
  public <T> CompletionStage<T> query(
      String name, BiFunction<ConsumerStore, RegisteredConsumer, T> query) {
    return supplyAsync(() -> operations.query(name, query), blocking);
  }
}
