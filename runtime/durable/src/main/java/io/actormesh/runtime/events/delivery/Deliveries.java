package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.KeyState.Step;
import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.StoredEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The deliveries and reads in flight, which it starts up to their limits. Times are in
 * milliseconds. Not thread-safe.
 */
final class Deliveries {
  private static final int MIN_PAGE = 16;

  /** The age at which a delivery gives up its slot, so that it does not delay other keys. */
  private static final long SLOW_AFTER = 500;

  /** The size of an event after which reads run one at a time. */
  private static final int LARGE_EVENT_BYTES = 256 << 10;

  /** The number of reads without a large event after which reads run concurrently again. */
  private static final int SERIAL_READS = 16;

  private static final class InFlight {
    final Task.Deliver task;
    final long deadline;
    String group;

    /** Whether the delivery has exchanged its slot for a slow one. */
    boolean slow;

    InFlight(Task.Deliver task, long deadline) {
      this.task = task;
      this.deadline = deadline;
      this.group = task.previousGroup();
    }
  }

  private final ConsumerSettings settings;
  private final KeyTable keys;
  private final RetryBackoff backoff;
  private final Tenures tenures;
  private final int pageEvents;
  private final long pageBytes;

  /** The deliveries by ID. All have the same timeout, so the first one expires first. */
  private final Map<Long, InFlight> inFlight = new LinkedHashMap<>();

  private final SlowSlots slow;

  private long lastId;
  private int reads;

  /** The remaining reads that must run alone. The size of the first one is unknown. */
  private int serialReads = 1;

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
    this.slow = new SlowSlots(settings, limits);
    this.backoff = backoff;
    int share = Math.max(MIN_PAGE, limits.events() / settings.concurrency());
    this.pageEvents = Math.min(DeliveryLimits.MAX_PAGE, share);
    this.pageBytes = limits.bytes() / Math.max(MIN_PAGE, settings.concurrency());
  }

  void startDeliveries(long now, Consumer<Task> tasks) {
    while (inFlight.size() - slow.total() < settings.concurrency()) {
      KeyState state = keys.take(Step.DELIVER);
      if (state == null) {
        return;
      }
      state.hasNewCommit = false;
      List<StoredEvent> batch = state.nextBatch(settings.maxBatch());
      int attempt = state.failures(batch.get(0).sequenceNumber()) + 1;
      Task.Deliver task =
          new Task.Deliver(
              ++lastId,
              state.key,
              batch,
              attempt,
              attempt > 1 ? state.earlierFailure() : null,
              tenureOf(state, batch.get(0)),
              null);
      inFlight.put(task.id(), new InFlight(task, now + settings.timeout().toMillis()));
      tasks.accept(task);
    }
  }

  /**
   * Returns the current tenure, if it can prove anything about an event. A supersedable event
   * stores its own tenure. For any other, this node must have seen the commit.
   */
  private long tenureOf(KeyState state, StoredEvent event) {
    long tenure = tenures.current(state.partition);
    return settings.supersedable() || state.wasCommittedIn(tenure, event.sequenceNumber())
        ? tenure
        : RetryState.NO_TENURE;
  }

  /**
   * Starts reads. At most twice as many keys as can be delivered concurrently hold events from the
   * database, so that a backlog delays new commits by only a few deliveries.
   */
  void startReads(Consumer<Task> tasks) {
    while (reads < (serialReads > 0 ? 1 : DeliveryLimits.MAX_READS)
        && keys.canRead()
        && reads + keys.withReadEvents() < 2 * settings.concurrency() + slow.total()) {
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
    InFlight ended = inFlight.remove(task.id());
    if (ended != null && ended.slow) {
      slow.release(ended.group, task.attempt());
    }
    return ended != null;
  }

  /** Assigns a delivery to a group, and returns whether that group has room for it. */
  boolean admit(Task.Deliver task, String group) {
    InFlight delivery = inFlight.get(task.id());
    if (delivery == null) {
      return false;
    }
    boolean wasSlow = delivery.slow;
    if (wasSlow && delivery.group.equals(group)) {
      return true;
    }
    if (!slow.admits(group, task.attempt())) {
      return false;
    }
    if (wasSlow) {
      slow.release(delivery.group, task.attempt());
      delivery.slow = false;
    }
    delivery.group = group;
    if (wasSlow || slow.isSlow(group)) {
      releaseSlot(delivery);
    }
    return true;
  }

  /** Returns whether a group may start another retry of a kind. */
  boolean hasRoom(String group, RetryKind kind) {
    return slow.hasRoom(group, kind);
  }

  /** Frees the slots of slow deliveries, oldest first. */
  void releaseSlowSlots(long now) {
    long latestDeadline = now - SLOW_AFTER + settings.timeout().toMillis();
    for (InFlight each : inFlight.values()) {
      if (each.deadline > latestDeadline) {
        return;
      }
      releaseSlot(each);
    }
  }

  private void releaseSlot(InFlight delivery) {
    if (!delivery.slow && slow.tryAcquire(delivery.group, delivery.task.attempt())) {
      delivery.slow = true;
      keys.setRetrying(keys.get(delivery.task.key()), null);
    }
  }

  List<Task.Deliver> expired(long now) {
    List<Task.Deliver> expired = new ArrayList<>();
    for (InFlight each : inFlight.values()) {
      if (each.deadline > now) {
        break;
      }
      expired.add(each.task);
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
    boolean large = page.stream().anyMatch(event -> event.size() > LARGE_EVENT_BYTES);
    serialReads = large ? SERIAL_READS : Math.max(0, serialReads - 1);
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
