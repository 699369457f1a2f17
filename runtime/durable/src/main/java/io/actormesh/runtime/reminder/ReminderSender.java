package io.actormesh.runtime.reminder;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.fault.FaultSource.Point;
import io.actormesh.runtime.reminder.SendWindow.Lane;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.runtime.state.ScheduledTask;
import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the due reminders of a keyed service as ordinary calls, which are routed to their entities.
 * One node does this for the whole mesh: the owner of the service's first partition. While that
 * partition is moving, two nodes may send, so a reminder can be delivered twice, with the same
 * idempotency key.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ReminderSender<C> {

  private static final Logger LOG = LoggerFactory.getLogger(ReminderSender.class);

  /** The time by which an undelivered reminder must be late to be considered overdue. */
  public static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

  /** The maximum lateness of a reminder that is sent in the express lane of {@link SendWindow}. */
  private static final Duration EXPRESS_PERIOD = Duration.ofSeconds(2);

  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
  static final Duration MAX_BACKOFF = Duration.ofHours(1);

  /**
   * The handler of the reminders that the runtime schedules itself.
   *
   * @hidden
   */
  public interface Tasks {
    /** Runs a task, and returns the time until its next run, or empty at its end. May block. */
    CompletionStage<Optional<Duration>> run(StoredReminder task);
  }

  private final ServiceClient<C> client;
  private final Tasks tasks;
  private final ReminderMessages<C> messages;
  private final boolean hasKeyField;

  /** Whether the service is a workflow, the only kind whose reminders can have lanes. */
  private final boolean isWorkflow;

  private final ReminderStore store;
  private final Executor blocking;
  private final InstantSource clock;
  private final BooleanSupplier isActiveSender;
  private final @Nullable FaultSource faults;
  private final ScheduleRepair repair;
  private final SendWindow window = new SendWindow();
  private final Set<CompletableFuture<?>> calls = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean reading = new AtomicBoolean();
  private final FailedReminders failures;
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicInteger writing = new AtomicInteger();
  private final AtomicBoolean awaitingUpdate = new AtomicBoolean();

  /** Whether a read has succeeded, after which the clock no longer blocks. */
  private volatile boolean hasRead;

  /** The position of the round through the lanes. Only a read changes it. */
  private volatile String nextTurn = "";

  private volatile boolean hasBacklog;
  private volatile boolean storeUnavailable;

  /**
   * Creates a sender. It sends nothing until {@link #tick} is called.
   *
   * @param keyField the message component that contains the entity key, or {@code
   *     HeldPartitions.NO_FIELD}
   * @param blocking the executor for blocking calls to the store
   * @param clock the database's clock, plus the offset of the application clock
   * @param isActiveSender whether this node is currently responsible for sending the reminders
   * @param faults the faults of the test kit, or null on any other node
   */
  public ReminderSender(
      ServiceClient<C> client,
      String keyField,
      ReminderStore store,
      Executor blocking,
      InstantSource clock,
      Ticker ticker,
      BooleanSupplier isActiveSender,
      Tasks tasks,
      @Nullable FaultSource faults) {
    this.tasks = tasks;
    this.client = client;
    this.messages = new ReminderMessages<>(client.contract(), keyField);
    this.hasKeyField = !keyField.equals(HeldPartitions.NO_FIELD);
    this.isWorkflow =
        client.contract().operations().stream()
            .anyMatch(it -> BookkeepingReminder.class.isAssignableFrom(it.messageType()));
    this.store = store;
    this.blocking = blocking;
    this.clock = clock;
    this.failures = new FailedReminders(ticker);
    this.isActiveSender = isActiveSender;
    this.faults = faults;
    this.repair = new ScheduleRepair(client.contract().name(), store, clock, ticker);
  }

  /**
   * Starts sending the due reminders and returns immediately. Must be called periodically, at least
   * about once per second.
   */
  public void tick() {
    window.tick();
    if (isActiveSender()) {
      pollIfDue();
      repair.startIfDue(blocking, hasRead ? bounds() : Optional.empty());
    }
  }

  /** Polls unless the store knows without a query that no reminder is due. */
  private void pollIfDue() {
    OptionalLong earliest = store.earliestAttempt(client.contract().name());
    if (earliest.isEmpty() || !hasRead || earliest.getAsLong() <= clock.millis()) {
      poll();
      return;
    }
    failures.logIfDue();
    // Waiting for the next tick would add its interval to the age of the value.
    if (awaitingUpdate.compareAndSet(false, true)) {
      var unused = store.nextUpdate().thenRun(this::onUpdate);
    }
  }

  private void onUpdate() {
    awaitingUpdate.set(false);
    if (store.earliestAttempt(client.contract().name()).orElse(0) <= clock.millis()) {
      poll();
    }
  }

  private Optional<ReminderStore.Bounds> bounds() {
    return store.bounds(client.contract().name(), MAX_BACKOFF.toMillis());
  }

  /** Returns whether this node is currently responsible for sending the service's reminders. */
  public boolean isActiveSender() {
    return isActiveSender.getAsBoolean();
  }

  /** Returns whether no reminder is being read or delivered. */
  public boolean isIdle() {
    return !reading.get() && window.inFlight() == 0;
  }

  /**
   * Ignores the outcomes of the deliveries in flight, whose effects the database may have lost. The
   * stage completes when their calls have ended.
   */
  public CompletableFuture<?> discardDeliveries() {
    window.discardAll();
    return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
        .exceptionally(failure -> null);
  }

  /** Cancels the calls of the deliveries in flight. */
  public void cancelDeliveries() {
    calls.forEach(call -> call.cancel(false));
  }

  /** Returns whether the outcome of a delivery is being stored. */
  public boolean isWriting() {
    return writing.get() > 0;
  }

  /** Returns whether a reminder of this type can be delivered. */
  public boolean canDeliver(String type) {
    return messages.supports(type) || LifecycleStore.handles(type);
  }

  /**
   * Returns the number of reminders that have been due for longer than {@link #OVERDUE_AFTER}.
   * Blocks.
   */
  public long countOverdue() {
    long now = clock.millis();
    long dueMillis = now - OVERDUE_AFTER.toMillis();
    long latestTry = now + MAX_BACKOFF.toMillis();
    return bounds()
            .filter(it -> it.earliestDue() >= dueMillis && it.coveredUntil() > latestTry)
            .isPresent()
        ? 0
        : store.countDueBefore(client.contract().name(), dueMillis, latestTry);
  }

  /** Returns the earliest pending delivery, and starts it if it is due. Blocks. */
  public Optional<ScheduledTask> pollNextTask() {
    String service = client.contract().name();
    // A handler can replace or cancel its own reminder, which then has no due row.
    boolean inFlight = window.inFlight() > 0;
    Optional<ScheduledTask> next =
        store.findDue(service, Long.MAX_VALUE, 1).stream().map(this::toTask).findFirst();
    if (next.filter(ScheduledTask::isDue).isPresent()) {
      poll();
      return next;
    }
    return inFlight ? Optional.of(ScheduledTask.running("a reminder of " + service)) : next;
  }

  private ScheduledTask toTask(StoredReminder reminder) {
    return new ScheduledTask(
        "the reminder '"
            + reminder.name()
            + "' of "
            + reminder.service()
            + ", key "
            + reminder.key(),
        Instant.ofEpochMilli(reminder.tryMillis()),
        Duration.ofMillis(reminder.tryMillis() - clock.millis()),
        reminder.failures(),
        reminder.failures() == 0 ? "" : failures.last());
  }

  /** Returns the number of completed delivery attempts. */
  public long attempts() {
    return attempts.get();
  }

  private void poll() {
    if (isActiveSender.getAsBoolean() && reading.compareAndSet(false, true)) {
      blocking.execute(this::read);
    }
  }

  private void read() {
    try {
      failures.logIfDue();
      window.beginRead();
      String service = client.contract().name();
      long now = clock.millis();
      // The queries also return reminders that are already in flight, so the row limits are
      // increased by their number.
      if (window.availableSlots(Lane.MAIN) > 0) {
        int limit = window.inFlight() + window.availableSlots(Lane.MAIN);
        List<StoredReminder> due = store.findDue(service, now, limit);
        hasBacklog =
            due.size() == limit
                || due.stream().mapToLong(each -> each.message().size()).sum()
                    >= ReminderStore.PAGE_BYTES;
        due.forEach(reminder -> send(Lane.MAIN, reminder));
      }
      if (hasBacklog && window.availableSlots(Lane.EXPRESS) > 0) {
        int limit = window.inFlight() + window.availableSlots(Lane.EXPRESS);
        long after = window.tryCatchUp() ? 0 : now - EXPRESS_PERIOD.toMillis();
        store
            .recentlyDue(service, after, now, limit)
            .forEach(reminder -> send(Lane.EXPRESS, reminder));
      }
      if (hasBacklog && isWorkflow && isHalfFree(Lane.TURNS)) {
        ReminderStore.LaneTurns turns =
            store.findDueInLanes(service, nextTurn, now, window.availableSlots(Lane.TURNS));
        nextTurn = turns.next();
        turns.due().forEach(reminder -> send(Lane.TURNS, reminder));
      }
      storeUnavailable = false;
      hasRead = true;
    } catch (RuntimeException e) {
      if (!storeUnavailable) {
        storeUnavailable = true;
        LOG.warn(
            "Failed to read the reminders of {}; delivery is delayed until the store is available:"
                + " {}",
            client.contract().name(),
            e.toString());
      }
    } finally {
      reading.set(false);
    }
  }

  private boolean isHalfFree(Lane lane) {
    return window.availableSlots(lane) >= SendWindow.LANE_SIZE / 2;
  }

  private void send(Lane lane, StoredReminder reminder) {
    if (!window.tryAcquire(lane, reminder.key(), reminder.name())) {
      return;
    }
    if (LifecycleStore.handles(reminder.type())) {
      runTask(lane, reminder);
    } else {
      deliver(lane, reminder, reminder.failures() == 0);
    }
  }

  private void runTask(Lane lane, StoredReminder task) {
    var unused =
        CompletableFuture.completedStage(task)
            .thenCompose(tasks::run)
            .whenCompleteAsync(
                (pause, failure) ->
                    onCompleted(
                        lane,
                        task,
                        () ->
                            failure != null
                                ? reschedule(task, failure)
                                : pause
                                    .map(delay -> clock.millis() + delay.toMillis())
                                    .map(due -> task.rescheduled(due, due, 0))
                                    .orElse(null)),
                blocking);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The futures are compared by identity.
  private void deliver(Lane lane, StoredReminder reminder, boolean firstDelivery) {
    try {
      ReminderMessages.Decoded<C> stored =
          messages.decode(reminder.messageType(), reminder.message());
      if (!reminder.schedule().isEmpty()) {
        // If this JDK lacks the zone, the reminder could be delivered, but never rescheduled.
        var unused = CalendarSchedule.parse(reminder.schedule());
      }
      ServiceClient<C> sender =
          stored.message() instanceof BookkeepingReminder ? Bookkeeping.of(client) : client;
      CompletableFuture<?> call =
          (hasKeyField ? sender : sender.forKey(reminder.key()))
              .call(stored.operation(), stored.message(), callOptions(reminder));
      calls.add(call);
      if (window.isDiscarded(reminder.key(), reminder.name())) {
        // A concurrent discard may have missed this call.
        call.cancel(false);
      }
      var unused =
          call.whenCompleteAsync(
              (reply, failure) -> {
                calls.remove(call);
                if (failure == null && firstDelivery && injectsRepeat(reminder)) {
                  deliver(lane, reminder, false);
                } else {
                  onDeliveryCompleted(lane, reminder, failure);
                }
              },
              blocking);
    } catch (RuntimeException e) {
      onDeliveryCompleted(lane, reminder, e);
    }
  }

  private boolean injectsRepeat(StoredReminder reminder) {
    return faults != null
        && faults.tryApplyNext(
            Point.REMINDER, client.contract().name(), reminder.name(), reminder.key());
  }

  /**
   * Names the caller, so that a reminder is not reported as a call that has lost its request. The
   * key omits the attempts, so it is the same for a retry and for an equal reminder that a
   * redelivery has scheduled again. An occurrence of a calendar reminder survives the replacement
   * of its message, so its key omits that too.
   */
  private CallOptions callOptions(StoredReminder reminder) {
    UUID occurrence =
        DerivedIds.of(
            reminder.name(),
            Long.toString(reminder.dueMillis()),
            reminder.schedule().isEmpty()
                ? reminder.message().encodeBase64().utf8String()
                : reminder.schedule());
    return CallOptions.of(null, null, client.contract().name(), Baggage.EMPTY)
        .withReminderKey(occurrence.toString());
  }

  /** Returns whether a failure shows that the entity has handled the reminder. */
  private static boolean wasHandled(StoredReminder reminder, Throwable failure) {
    FailureCode code = failure instanceof MeshFailure mesh ? mesh.code() : null;
    return failure instanceof Rejected
        || code == FailureCode.REPLY_LOST
        || (code == FailureCode.IDEMPOTENCY_KEY_REUSED && !reminder.schedule().isEmpty());
  }

  private void onDeliveryCompleted(
      Lane lane, StoredReminder reminder, @Nullable Throwable failure) {
    onCompleted(lane, reminder, () -> reschedule(reminder, failure));
  }

  private void onCompleted(
      Lane lane, StoredReminder reminder, Supplier<@Nullable StoredReminder> next) {
    attempts.incrementAndGet();
    writing.incrementAndGet();
    var unused =
        CompletableFuture.completedFuture(reminder)
            .thenCompose(
                it ->
                    window.isDiscarded(it.key(), it.name())
                        ? CompletableFuture.completedStage(true)
                        : store.compareAndSetInBatch(it, next.get()).thenApply(done -> true))
            .whenComplete((done, failure) -> onStored(lane, reminder, failure));
  }

  private void onStored(Lane lane, StoredReminder reminder, @Nullable Throwable failure) {
    if (failure != null) {
      LOG.debug("Failed to update reminder {}; it will be sent again", reminder.name(), failure);
    }
    writing.decrementAndGet();
    window.release(reminder.key(), reminder.name());
    // To reduce the number of queries, a lane is refilled only when half of its slots are
    // free. The express lane has so few slots that it is refilled after each delivery.
    if (hasBacklog && (lane == Lane.EXPRESS || isHalfFree(lane))) {
      poll();
    }
  }

  private @Nullable StoredReminder reschedule(
      StoredReminder reminder, @Nullable Throwable failure) {
    long now = clock.millis();
    Throwable cause = StageFailures.unwrapOrNull(failure);
    if (cause != null && !wasHandled(reminder, cause)) {
      long backoffMillis = backoff(reminder.failures()).toMillis();
      failures.add(reminder, cause);
      return reminder.rescheduled(
          reminder.dueMillis(), now + backoffMillis, reminder.failures() + 1);
    }
    if (!reminder.schedule().isEmpty()) {
      return CalendarSchedule.parse(reminder.schedule())
          .advance(reminder, Math.max(now, reminder.dueMillis()));
    }
    long intervalMillis = reminder.everyMillis();
    if (intervalMillis == 0) {
      return null;
    }
    long nextDueMillis =
        reminder.dueMillis() + ((now - reminder.dueMillis()) / intervalMillis + 1) * intervalMillis;
    return reminder.rescheduled(nextDueMillis, nextDueMillis, 0);
  }

  private static Duration backoff(int failures) {
    return new ExponentialBackoff(INITIAL_BACKOFF, MAX_BACKOFF).after(failures);
  }
}
