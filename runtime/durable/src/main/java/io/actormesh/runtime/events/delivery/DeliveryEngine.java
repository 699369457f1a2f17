package io.actormesh.runtime.events.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.host.dispatch.WorkerPool;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.telemetry.DeliveryDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of this node's partitions to one consumer, by running the tasks of a {@link
 * DeliveryScheduler} on the consumer's own threads. The scheduler's lock is never held during I/O
 * or application code. Thread-safe.
 */
public final class DeliveryEngine {
  /** The interval of acknowledgements, and the resolution of timeouts and retries. */
  private static final Duration TICK = Duration.ofMillis(50);

  /** The interval of the ticks while no event is pending. They share the node's wake-ups. */
  private static final Duration QUIET_TICK = Duration.ofMillis(250);

  private final ConsumerSettings settings;
  private final RegisteredConsumer consumer;
  private final ConsumerStore store;
  private final LocalSource source;
  private final DeliveryEnvironment environment;

  @GuardedBy("itself") private final DeliveryScheduler scheduler;

  private final Tenures tenures;
  private final WorkerPool workers;
  private final ProcessorCalls calls;
  private final FailureLog deliveryFailures;
  private final FailureLog databaseFailures;
  private final Map<Long, CompletableFuture<@Nullable Void>> outcomes = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> closed = new CompletableFuture<>();
  private final DeliveryDelays delays = new DeliveryDelays();
  private volatile boolean stopping;

  /** Whether a tick follows within {@link #TICK}. It changes only under the scheduler's lock. */
  private volatile boolean tickScheduled;

  /** Creates an engine for an active registration, without starting it. */
  public DeliveryEngine(
      ConsumerSettings settings,
      RegisteredConsumer consumer,
      EventProcessor processor,
      ConsumerStore store,
      LocalSource source,
      DeliveryEnvironment environment) {
    this.settings = settings;
    this.consumer = consumer;
    this.store = store;
    this.source = source;
    this.environment = environment;
    // The environment's generator can be seeded, and would then repeat a token after a restart.
    long seed = UUID.randomUUID().getLeastSignificantBits();
    this.tenures = new Tenures(seed, consumer.source().partitions(), source.epoch());
    this.scheduler =
        new DeliveryScheduler(
            settings,
            consumer.source(),
            DeliveryLimits.DEFAULT,
            source.serves(),
            environment.timers()::nowMillis,
            new RetryBackoff(environment.clock(), environment.random()),
            tenures);
    this.workers =
        new WorkerPool(
            "actormesh-consumer-" + settings.name(), Integer.MAX_VALUE, environment.classLoader());
    this.calls =
        new ProcessorCalls(
            settings, consumer, processor, source, environment, workers, this::admit);
    this.deliveryFailures = new FailureLog(settings.name(), environment.timers());
    this.databaseFailures = new FailureLog(settings.name(), environment.timers());
  }

  /** Starts the delivery. The listener precedes the first scan, so that no commit falls between. */
  public void start() {
    ConsumerStore.Subscription subscription = store.listen(consumer.source(), new Commits());
    var unused = closed.thenRun(subscription::cancel).thenRun(workers::close);
    onQuietTick();
  }

  /**
   * Starts no further deliveries.
   *
   * @return a stage that completes when the outcomes of the deliveries in flight are stored, or
   *     after the timeout
   */
  public CompletionStage<Done> stop(Duration timeout) {
    stopping = true;
    update(DeliveryScheduler::stop);
    return environment.timers().completeOnTimeout(closed, Done.done(), timeout);
  }

  /** Stops immediately. Unacknowledged events stay pending. */
  public void close() {
    closed.complete(Done.done());
  }

  /**
   * Stops immediately, and fails any later call of a delivery in flight.
   *
   * @return a stage that completes when those deliveries have ended
   */
  public CompletableFuture<?> discard() {
    calls.discard();
    close();
    return CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture<?>[]::new))
        .exceptionally(failure -> null);
  }

  /** Stores the acknowledgements and scans the partitions without waiting for the next tick. */
  public void rescan(BitSet partitions) {
    BitSet held = (BitSet) partitions.clone();
    held.and(source.held().get());
    update(locked -> locked.rescan(held));
  }

  /** Implements {@link Consumers#tenure}. */
  public long tenure(String key) {
    return closed.isDone()
        ? RetryState.NO_TENURE
        : tenures.current(consumer.source().partitionOf(key));
  }

  public RegisteredConsumer registration() {
    return consumer;
  }

  public ConsumerStats stats() {
    DeliveryDelays.Snapshot recorded = delays.snapshot();
    synchronized (scheduler) {
      return scheduler.stats().withDelays(recorded);
    }
  }

  private final class Commits implements ConsumerStore.Listener {
    @Override
    public void onCommitted(List<StoredEvent> events, boolean contiguous) {
      update(locked -> locked.onCommitted(events, contiguous));
    }

    @Override
    public void onErased(String key) {
      update(locked -> locked.onErased(key));
    }
  }

  private void onQuietTick() {
    if (!closed.isDone()) {
      environment.timers().schedulePoll(QUIET_TICK, this::onQuietTick);
      if (!tickScheduled) {
        tick();
      }
    }
  }

  private void onScheduledTick() {
    synchronized (scheduler) {
      tickScheduled = false;
    }
    if (!closed.isDone()) {
      tick();
    }
  }

  private void tick() {
    BitSet held = source.held().get();
    List<Task.Deliver> expired = new ArrayList<>();
    boolean nothingPending = store.hadNothingPending(consumer);
    update(
        locked -> {
          locked.setNothingPending(nothingPending);
          expired.addAll(locked.onTick(held));
        });
    for (Task.Deliver task : expired) {
      CompletableFuture<?> outcome = outcomes.get(task.id());
      if (outcome != null) {
        outcome.completeExceptionally(
            new TimeoutException(
                "The handler did not complete within " + settings.timeout().toMillis() + " ms"));
      }
    }
  }

  /** Applies a change to the scheduler, and starts the tasks that it enables. */
  private void update(Consumer<DeliveryScheduler> change) {
    List<Task> tasks;
    boolean stopped;
    boolean schedulesTick;
    synchronized (scheduler) {
      change.accept(scheduler);
      tasks = closed.isDone() ? List.of() : scheduler.poll();
      stopped = stopping && scheduler.isIdle();
      schedulesTick = !tickScheduled && !scheduler.isQuiet();
      if (schedulesTick) {
        tickScheduled = true;
      }
    }
    if (schedulesTick) {
      environment.timers().schedule(TICK, this::onScheduledTick);
    }
    for (Task task : tasks) {
      workers.execute(() -> run(task));
    }
    if (stopped) {
      close();
    }
  }

  private void run(Task task) {
    if (task instanceof Task.Deliver deliver) {
      deliver(deliver);
    } else if (task instanceof Task.Read read) {
      update(read(read));
    } else if (task instanceof Task.Serial serial) {
      update(query(serial));
    }
  }

  private void deliver(Task.Deliver task) {
    CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();
    outcomes.put(task.id(), outcome);
    RetryRecorder retry = new RetryRecorder(calls.attempt(task));
    calls.call(task, retry, outcome, failure -> onDelivered(task, retry, failure));
  }

  private void onDelivered(Task.Deliver task, RetryRecorder retry, @Nullable Throwable failure) {
    outcomes.remove(task.id());
    if (failure == null) {
      long now = environment.clock().millis();
      task.events().forEach(event -> delays.record(now - event.time().toEpochMilli()));
      update(locked -> locked.onDelivered(task, null));
      return;
    }
    var failed = new AttemptFailure(FailureLog.describe(failure), retry.state(), retry.delay());
    update(locked -> locked.onDelivered(task, failed));
    if (task.events().size() == 1 && !closed.isDone()) {
      long number = task.events().get(0).sequenceNumber();
      deliveryFailures.log("handle event " + number + " of key " + task.key(), failure);
    }
  }

  private boolean admit(Task.Deliver task, String group) {
    AtomicBoolean admitted = new AtomicBoolean();
    update(locked -> admitted.set(locked.admit(task, group)));
    return admitted.get();
  }

  /** Runs a read, and returns the change that reports its outcome. */
  private Consumer<DeliveryScheduler> read(Task.Read task) {
    try {
      List<StoredEvent> page = store.events(consumer, task.key(), task.after(), task.limit());
      return locked -> locked.onRead(task, page);
    } catch (StoreUnavailableException e) {
      onDatabaseFailure(e);
      return locked -> locked.onReadFailed(task, null);
    } catch (Throwable e) {
      deliveryFailures.log("read the events of key " + task.key(), e);
      String error = FailureLog.describe(e);
      return locked -> locked.onReadFailed(task, error);
    }
  }

  /** Runs a serial task, and returns the change that reports its outcome. */
  private Consumer<DeliveryScheduler> query(Task.Serial task) {
    try {
      Consumer<SerialTasks> report = SerialQueries.run(task, store, consumer);
      return locked -> report.accept(locked.serial());
    } catch (Throwable e) {
      // Without an outcome, no further serial task would start.
      onDatabaseFailure(e);
      return locked -> locked.serial().onFailed(task);
    }
  }

  private void onDatabaseFailure(Throwable failure) {
    if (!closed.isDone()) {
      databaseFailures.log("access the database", failure);
    }
  }
}
