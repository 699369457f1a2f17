package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling logic of one consumer on one node, without I/O or threads. The caller reports
 * commits, ticks and the outcomes of tasks, and calls {@link #poll} after each report. Not
 * thread-safe.
 *
 * <p>The database is the only record of what is pending, and memory is a bounded cache of it. Any
 * key may therefore be left behind in the database, where a scan finds it again. A key has at most
 * one delivery in flight, which always begins at its lowest unhandled event.
 */
final class DeliveryScheduler {
  private final ConsumerSettings settings;
  private final EventSource source;
  private final LongSupplier millis;
  private final PartitionScans scans;
  private final KeyTable keys;
  private final Backlog backlog;
  private final Deliveries deliveries;
  private final SerialTasks serial;
  private final ParkedKeys parked;
  private final Tenures tenures;
  private final LaneClaims lanes;
  private final Predicate<String> serves;

  /** The nudges that the next poll sends. */
  private final List<Task> outbox = new ArrayList<>();

  private boolean stopping;
  private boolean nothingPending;
  private long overflows;

  /**
   * Creates a scheduler that holds no partitions.
   *
   * @param serves returns whether this node currently holds a key
   * @param millis a monotonic clock
   */
  DeliveryScheduler(
      ConsumerSettings settings,
      EventSource source,
      DeliveryLimits limits,
      Predicate<String> serves,
      LongSupplier millis,
      RetryBackoff backoff,
      Tenures tenures) {
    this.settings = settings;
    this.source = source;
    this.millis = millis;
    this.tenures = tenures;
    this.serves = key -> !stopping && serves.test(key);
    this.parked = new ParkedKeys(limits.retries(), backoff);
    this.scans = new PartitionScans(source.partitions(), parked::hasOutage);
    this.keys =
        new KeyTable(limits, this.serves, partition -> scans.scanAt(partition, millis.getAsLong()));
    this.lanes = new LaneClaims(settings, limits, keys, this.serves, millis, backoff, outbox::add);
    this.backlog =
        new Backlog(settings, source, limits, keys, scans, backoff, parked, lanes::review);
    this.deliveries = new Deliveries(settings, limits, keys, backoff, tenures);
    this.serial = new SerialTasks(keys, scans, backlog, millis, outbox::add);
  }

  /** Returns the tasks to start now. */
  List<Task> poll() {
    long now = millis.getAsLong();
    List<Task> tasks = new ArrayList<>(outbox);
    outbox.clear();
    lanes.poll(now, tasks::add);
    lanes.pollSweep(nothingPending, now, tasks::add);
    backlog.startRetries(deliveries::hasRoom, now);
    deliveries.startDeliveries(now, tasks::add);
    if (!serial.isPaused()) {
      deliveries.startReads(tasks::add);
    }
    Task next = serial.next();
    if (next != null) {
      tasks.add(next);
    }
    return tasks;
  }

  /** Returns the receiver of the outcomes of {@link Task.Serial} tasks. */
  SerialTasks serial() {
    return serial;
  }

  /** Returns the receiver of the outcomes of the tasks for lanes. */
  LaneClaims lanes() {
    return lanes;
  }

  /** Handles the lanes and keys of a {@link Nudge} that belong to this node. */
  void onNudged(List<String> readyLanes, List<String> continuingKeys) {
    long now = millis.getAsLong();
    readyLanes.forEach(lane -> lanes.turns.wake(lane, true, now));
    continuingKeys.stream().filter(serves).forEach(key -> backlog.onNudged(key, now));
  }

  /** Handles the events of a commit; see {@code ConsumerStore.Listener}. */
  void onCommitted(List<StoredEvent> events, boolean contiguous) {
    StoredEvent first = events.get(0);
    KeyState state = keys.find(first.key());
    if (state == null) {
      int partition = source.partitionOf(first.key());
      if (keys.isFull()) {
        overflows += events.size();
        scans.scanAt(partition, millis.getAsLong());
        return;
      }
      state = keys.add(first.key(), partition);
      boolean held = lanes.hold(state);
      boolean unseen = scans.isClean(partition) && scans.isAfterAllReads(partition, first.time());
      state.expect(first.sequenceNumber(), !held && contiguous && unseen);
    }
    if (!state.onCommitted(events, tenures.current(state.partition))) {
      overflows += events.size();
    }
    keys.advance(state);
  }

  /** Requests a scan of the partitions, whose retries the wall clock has made due early. */
  void rescan(BitSet partitions) {
    parked.resetOutages();
    lanes.turns.resetOutage();
    scans.scanAll(millis.getAsLong());
    partitions.stream().forEach(partition -> scans.scanAt(partition, millis.getAsLong()));
    serial.onTick();
  }

  /** Suspends the periodic sweeps while a shared query shows that they would find nothing. */
  void setNothingPending(boolean value) {
    nothingPending = value;
    scans.setNothingPending(value);
  }

  void onErased(String key) {
    parked.remove(key);
    KeyState state = keys.find(key);
    if (state != null) {
      state.onErased();
      serial.onErased(state);
      keys.advance(state);
    }
  }

  /**
   * Updates the partitions of this node, and makes acknowledgements and scans due.
   *
   * @return the deliveries that have timed out, which the caller must report as failed
   */
  List<Task.Deliver> onTick(BitSet held) {
    long now = millis.getAsLong();
    BitSet current = stopping ? new BitSet() : held;
    lanes.sweep.setHeld(current);
    if (scans.setHeld(current, now)) {
      lanes.turns.removeForeign();
      parked.removeIf(key -> !scans.isHeld(source.partitionOf(key)));
      keys.advanceAll();
    }
    serial.onTick();
    lanes.onTick();
    deliveries.releaseSlowSlots(now);
    List<Task.Deliver> expired = deliveries.expired(now);
    lanes.attempts.addExpired(now, expired);
    return expired;
  }

  /**
   * Handles the outcome of a delivery.
   *
   * @param failure the failure, or null if the delivery has succeeded
   * @return false if an outcome has already been reported, in which case this one is ignored
   */
  boolean onDelivered(Task.Deliver task, @Nullable AttemptFailure failure) {
    if (!deliveries.end(task)) {
      return false;
    }
    KeyState state = keys.get(task.key());
    if (state.endTask()) {
      if (failure != null) {
        deliveries.onFailed(state, task, failure);
        parked.queueOf(failure.retry().group()).outage.onFailed(task.key(), task.attempt());
      } else {
        deliveries.onDelivered(state, task);
        serial.requestAcknowledgement(state);
        long now = millis.getAsLong();
        if (task.attempt() > 1
            && parked.queueOf(task.previousGroup()).outage.onRetrySucceeded(task.attempt(), now)) {
          scans.scanAll(now);
        }
      }
    }
    keys.setRetrying(state, null);
    keys.advance(state);
    return true;
  }

  /** Ends a delivery that has not started, because its first event must wait in a lane. */
  void onLaneNeeded(Task.Deliver task, String lane) {
    if (!deliveries.end(task)) {
      return;
    }
    KeyState state = keys.get(task.key());
    if (state.endTask()) {
      // A supersedable event stores whether it has needed a lane from its beginning.
      boolean hidden = !settings.supersedable() && task.tenure() == RetryState.NO_TENURE;
      state.onLaneNeeded(
          new Assignment(task.key(), task.events().get(0).sequenceNumber(), lane, hidden));
      serial.expedite(state);
    }
    keys.setRetrying(state, null);
    keys.advance(state);
  }

  /** Assigns a delivery in flight to a group, and returns whether that group has room for it. */
  boolean admit(Task.Deliver task, String group) {
    return task.inLane() != null || deliveries.admit(task, group);
  }

  void onRead(Task.Read read, List<StoredEvent> page) {
    KeyState state = deliveries.endRead(read);
    if (state.endTask()) {
      page.forEach(event -> scans.onRead(state.partition, event.time()));
      deliveries.onRead(state, read, page);
    }
    keys.advance(state);
  }

  /**
   * Handles a failed read.
   *
   * @param error the description of a failure that concerns only this key, or null if the database
   *     is unavailable
   */
  void onReadFailed(Task.Read read, @Nullable String error) {
    KeyState state = deliveries.endRead(read);
    if (state.endTask() && error != null) {
      RetryState retry = state.retryState(state.nextRead()).afterUnknownFailure();
      deliveries.fail(state, state.nextRead(), new AttemptFailure(error, retry, Duration.ZERO));
    } else {
      state.reset();
      serial.pause();
    }
    keys.advance(state);
  }

  /** Starts no further deliveries. The outcomes of those in flight are still stored. */
  void stop() {
    stopping = true;
    var unusedExpired = onTick(new BitSet());
    keys.advanceAll();
  }

  /** Returns whether no key or claim is in memory, so that all outcomes are stored. */
  boolean isIdle() {
    return keys.size() == 0 && outbox.isEmpty() && lanes.isIdle();
  }

  /** Returns whether no known event is pending, so that only sweeps and moves need a tick. */
  boolean isQuiet() {
    return isIdle() && lanes.turns.size() == 0 && scans.areAllClean();
  }

  int keysInMemory() {
    return keys.size();
  }

  ConsumerStats stats() {
    return new ConsumerStats(
        settings.name(),
        settings.service(),
        deliveries.delivered() + lanes.attempts.delivered,
        deliveries.failures() + lanes.attempts.failures,
        deliveries.inFlight() + lanes.attempts.inFlight(),
        keys.bufferedEvents(),
        keys.bufferedBytes() + lanes.attempts.bytes(),
        overflows);
  }
}
