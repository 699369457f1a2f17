package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.KeyState.Step;
import io.actormesh.runtime.state.StoredEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The deliveries and reads in flight, which it starts up to their limits. Times are in
 * milliseconds. Not thread-safe.
 */
final class Deliveries {
  private static final int MIN_PAGE = 16;

  /** The age at which a delivery gives up its slot, so that it does not delay other keys. */
  private static final long SLOW_AFTER = 500;

  private record InFlight(Task.Deliver task, long deadline) {}

  private final ConsumerSettings settings;
  private final KeyTable keys;
  private final RetryBackoff backoff;
  private final Tenures tenures;
  private final int pageEvents;
  private final long pageBytes;

  /** The deliveries by ID. All have the same timeout, so the first one expires first. */
  private final Map<Long, InFlight> inFlight = new LinkedHashMap<>();

  /** The IDs of the deliveries that have given up their slots. */
  private final Set<Long> slow = new HashSet<>();

  private long lastId;
  private int reads;
  private long delivered;
  private long failures;

  Deliveries(
      ConsumerSettings settings,
      DeliveryLimits limits,
      KeyTable keys,
      RetryBackoff backoff,
      Tenures tenures) {
    this.tenures = tenures;
    this.settings = settings;
    this.keys = keys;
    this.backoff = backoff;
    int share = Math.max(MIN_PAGE, limits.events() / settings.concurrency());
    this.pageEvents = Math.min(DeliveryLimits.MAX_PAGE, share);
    this.pageBytes = limits.bytes() / Math.max(MIN_PAGE, settings.concurrency());
  }

  void startDeliveries(long now, Consumer<Task> tasks) {
    while (inFlight.size() - slow.size() < settings.concurrency()) {
      KeyState state = keys.take(Step.DELIVER);
      if (state == null) {
        return;
      }
      List<StoredEvent> batch = state.nextBatch(settings.maxBatch());
      int attempt = state.failures(batch.get(0).sequenceNumber()) + 1;
      Task.Deliver task =
          new Task.Deliver(
              ++lastId,
              state.key,
              batch,
              attempt,
              attempt > 1 ? state.earlierFailure() : null,
              tenures.current(state.partition));
      inFlight.put(task.id(), new InFlight(task, now + settings.timeout().toMillis()));
      tasks.accept(task);
    }
  }

  /**
   * Starts reads. At most twice as many keys as can be delivered concurrently hold events from the
   * database, so that a backlog delays new commits by only a few deliveries.
   */
  void startReads(Consumer<Task> tasks) {
    while (reads < DeliveryLimits.MAX_READS
        && keys.canRead()
        && reads + keys.withReadEvents() < 2 * settings.concurrency() + slow.size()) {
      KeyState state = keys.take(Step.READ);
      if (state == null) {
        return;
      }
      reads++;
      tasks.accept(state.startRead());
    }
  }

  /** Ends a delivery. Returns false if it has already ended, by a timeout or its completion. */
  boolean end(Task.Deliver task) {
    slow.remove(task.id());
    return inFlight.remove(task.id()) != null;
  }

  /** Frees the slots of slow deliveries, oldest first. */
  void releaseSlowSlots(long now) {
    long latestDeadline = now - SLOW_AFTER + settings.timeout().toMillis();
    for (InFlight each : inFlight.values()) {
      if (each.deadline() > latestDeadline || slow.size() >= settings.slowSlots()) {
        return;
      }
      // Retries that hang again may take only half of the slow slots.
      if (slow.add(each.task().id()) && slow.size() <= settings.slowSlots() / 2) {
        keys.setRetrying(keys.get(each.task().key()), false);
      }
    }
  }

  List<Task.Deliver> expired(long now) {
    List<Task.Deliver> expired = new ArrayList<>();
    for (InFlight each : inFlight.values()) {
      if (each.deadline() > now) {
        break;
      }
      expired.add(each.task());
    }
    return expired;
  }

  void onDelivered(KeyState state, Task.Deliver task) {
    delivered += task.events().size();
    state.onDelivered(task.events());
  }

  void onFailed(KeyState state, Task.Deliver task, AttemptFailure failure) {
    if (task.events().size() > 1) {
      tenures.onOutcomeDropped(state.partition);
      state.onBatchFailed(task.events());
    } else {
      fail(state, task.events().get(0).sequenceNumber(), failure);
    }
  }

  void fail(KeyState state, long sequenceNumber, AttemptFailure failure) {
    failures++;
    state.onFailed(backoff.after(sequenceNumber, state.failures(sequenceNumber) + 1, failure));
  }

  KeyState endRead(Task.Read read) {
    reads--;
    return keys.get(read.key());
  }

  void onRead(KeyState state, Task.Read read, List<StoredEvent> page) {
    state.onRead(read, page, pageEvents, pageBytes);
  }

  int inFlight() {
    return inFlight.size() + reads;
  }

  long delivered() {
    return delivered;
  }

  long failures() {
    return failures;
  }
}
