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
import java.util.function.Predicate;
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

  private final Consumer<Nudge> nudges;
  private final Tenures tenures;
  private final WorkerPool workers;
  private final ProcessorCalls calls;
  private final FailureLog deliveryFailures;
  private final DatabaseTasks database;
  private final Map<Long, CompletableFuture<@Nullable Void>> outcomes = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> closed = new CompletableFuture<>();
  private final DeliveryDelays delays = new DeliveryDelays();
  private volatile boolean stopping;

  /** Whether a tick follows within {@link #TICK}. It changes only under the scheduler's lock. */
  private volatile boolean tickScheduled;

  /** The time of the next timer for a lane. It changes only under the scheduler's lock. */
  private volatile long laneTimer = LaneTurns.NEVER;

  /**
   * Creates an engine for an active registration, without starting it.
   *
   * @param nudges sends a nudge to the other nodes
   */
  public DeliveryEngine(
      ConsumerSettings settings,
      RegisteredConsumer consumer,
      EventProcessor processor,
      ConsumerStore store,
      LocalSource source,
      DeliveryEnvironment environment,
      Consumer<Nudge> nudges) {
    this.nudges = nudges;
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
            settings, consumer, processor, environment, workers, this::admit, this::setBlocked);
    this.deliveryFailures = new FailureLog(settings.name(), environment.timers());
    FailureLog databaseFailures = new FailureLog(settings.name(), environment.timers());
    this.database =
        new DatabaseTasks(
            store,
            consumer,
            settings,
            environment,
            deliveryFailures,
            failure -> {
              if (!closed.isDone()) {
                databaseFailures.log("access the database", failure);
              }
            });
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

  /** Handles the lanes and keys of a {@link Nudge} that belong to this node. */
  public void onNudged(List<String> lanes, List<String> keys) {
    update(locked -> locked.onNudged(lanes, keys));
  }

  /** Implements {@link Consumers#tenure}. */
  public long tenure(String key) {
    return closed.isDone()
        ? RetryState.NO_TENURE
        : tenures.current(consumer.source().partitionOf(key));
  }

  /** Returns the number of ended attempts, or -1 while a key or a claim is in progress. */
  public long attemptsIfIdle() {
    synchronized (scheduler) {
      ConsumerStats stats = scheduler.stats();
      return scheduler.isIdle() ? stats.delivered() + stats.failures() : -1;
    }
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

  /** Returns the number of attempts that have timed out and still hold a slot, by lane. */
  public Map<String, Integer> overruns() {
    synchronized (scheduler) {
      return scheduler.lanes().attempts.overruns();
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
    long laneDelay = -1;
    synchronized (scheduler) {
      change.accept(scheduler);
      tasks = closed.isDone() ? List.of() : scheduler.poll();
      stopped = stopping && scheduler.isIdle();
      schedulesTick = !tickScheduled && !scheduler.isQuiet();
      if (schedulesTick) {
        tickScheduled = true;
      }
      long wake = scheduler.lanes().turns.nextWake();
      // A tick is too coarse for a rate.
      if (wake < laneTimer && wake < environment.timers().nowMillis() + 2 * TICK.toMillis()) {
        laneTimer = wake;
        laneDelay = Math.max(0, wake - environment.timers().nowMillis());
      }
    }
    if (laneDelay >= 0 && !closed.isDone()) {
      after(Duration.ofMillis(laneDelay), () -> update(locked -> laneTimer = LaneTurns.NEVER));
    }
    if (schedulesTick) {
      environment.timers().schedule(TICK, this::onScheduledTick);
    }
    for (Task task : tasks) {
      if (task instanceof Task.Send send) {
        send(send);
      } else if (task instanceof Task.Deliver deliver) {
        Task.InLane lane = deliver.inLane();
        after(
            lane == null
                ? Duration.ZERO
                : Duration.between(environment.clock().instant(), lane.startAt()),
            () -> deliver(deliver));
      } else {
        workers.execute(() -> update(database.run(task)));
      }
    }
    if (stopped) {
      close();
    }
  }

  private void after(Duration delay, Runnable work) {
    if (delay.isNegative() || delay.isZero()) {
      workers.execute(work);
    } else {
      environment.timers().delayedExecutor(delay, workers).execute(work);
    }
  }

  private void send(Task.Send task) {
    Predicate<String> foreign = name -> stopping || !source.serves().test(name);
    Nudge nudge =
        new Nudge(
            settings.name(),
            task.lanes().stream().filter(foreign).toList(),
            task.keys().stream().filter(foreign).toList());
    if (!nudge.lanes().isEmpty() || !nudge.keys().isEmpty()) {
      nudges.accept(nudge);
    }
    onNudged(task.lanes(), task.keys());
  }

  private void deliver(Task.Deliver task) {
    DecodedEvents events = new DecodedEvents(task, source.decoder(), settings.lanes());
    String lane = task.inLane() == null ? events.lane() : null;
    if (lane != null) {
      update(locked -> locked.onLaneNeeded(task, lane));
      return;
    }
    boolean keepsLane = events.keepsLane();
    CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();
    outcomes.put(task.id(), outcome);
    RetryRecorder retry = new RetryRecorder(calls.attempt(task));
    calls.call(
        task, events, retry, outcome, failure -> onDelivered(task, retry, failure, keepsLane));
  }

  private void onDelivered(
      Task.Deliver task, RetryRecorder retry, @Nullable Throwable failure, boolean keepsLane) {
    outcomes.remove(task.id());
    if (failure == null) {
      long now = environment.clock().millis();
      task.events().forEach(event -> delays.record(now - event.time().toEpochMilli()));
    }
    AttemptFailure failed =
        failure == null
            ? null
            : new AttemptFailure(FailureLog.describe(failure), retry.state(), retry.delay());
    if (task.inLane() == null) {
      update(locked -> locked.onDelivered(task, failed));
    } else {
      update(
          locked ->
              locked
                  .lanes()
                  .attempts
                  .onDelivered(task, failed, keepsLane, environment.timers().nowMillis()));
    }
    if (failure != null && task.events().size() == 1 && !task.isReview() && !closed.isDone()) {
      long number = task.events().get(0).sequenceNumber();
      deliveryFailures.log("handle event " + number + " of key " + task.key(), failure);
    }
  }

  private void setBlocked(long id, boolean blocked) {
    update(
        locked ->
            locked.lanes().attempts.setBlocked(id, blocked, environment.timers().nowMillis()));
  }

  private boolean admit(Task.Deliver task, String group) {
    AtomicBoolean admitted = new AtomicBoolean();
    update(locked -> admitted.set(locked.admit(task, group)));
    return admitted.get();
  }
}
