package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.RetryQueue.Entry;
import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.LaneStore.KeyPage;
import io.actormesh.runtime.state.PendingKey;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the keys that scans find in the database into memory, as far as there is room, and starts
 * the retries of parked keys. Times are in milliseconds. Not thread-safe.
 */
final class Backlog {
  /** The cost of a key in a lane that a scan returns, in rows that the database passes over. */
  private static final int ROWS_PER_KEY = 10;

  /** The corresponding cost of a review. */
  private static final int ROWS_PER_REVIEW = 500;

  private final ConsumerSettings settings;
  private final EventSource source;
  private final DeliveryLimits limits;
  private final KeyTable keys;
  private final PartitionScans scans;
  private final RetryBackoff backoff;
  private final ParkedKeys parked;

  /** Receives the keys whose event in a lane may have been superseded. */
  private final Consumer<String> reviews;

  Backlog(
      ConsumerSettings settings,
      EventSource source,
      DeliveryLimits limits,
      KeyTable keys,
      PartitionScans scans,
      RetryBackoff backoff,
      ParkedKeys parked,
      Consumer<String> reviews) {
    this.reviews = reviews;
    this.settings = settings;
    this.source = source;
    this.limits = limits;
    this.keys = keys;
    this.scans = scans;
    this.backoff = backoff;
    this.parked = parked;
  }

  /**
   * Returns the next page to scan, or null. While retries succeed, a scan waits for them, so that
   * one pass recovers all keys after an outage. While they fail, it continues and evicts parked
   * keys, so that it still finds the healthy ones.
   */
  Task.@Nullable Scan nextScan(long now) {
    return keys.size() >= limits.scannedKeys() || parked.isDraining(limits.scanPage(), now)
        ? null
        : scans.nextScan(limits.scanPage(), now);
  }

  void onScanned(Task.Scan scan, KeyPage page, long now) {
    int partition = scan.partition();
    scans.countInLanes(partition, page.examined() - page.keys().size());
    for (PendingKey pending : page.keys()) {
      if (pending.lane().isPresent()) {
        // With declared lanes, a scan returns such a key only if it has later events.
        boolean review = settings.supersedable() && settings.lanes().limits().isPresent();
        scans.countInLanes(partition, review ? ROWS_PER_REVIEW : ROWS_PER_KEY);
        if (review) {
          reviews.accept(pending.key());
        }
        continue;
      }
      KeyState state = keys.find(pending.key());
      if (state != null && !state.isUnstarted()) {
        continue;
      }
      if (pending.failure().isPresent()) {
        scans.countParked(partition);
        schedule(pending, partition, false, now);
      } else if (state == null) {
        load(pending, partition, null, now);
      }
    }
    page.next()
        .ifPresentOrElse(
            key -> scans.continueAfter(partition, key), () -> scans.finish(partition, now));
  }

  /** Removes a key whose first event is in a lane. That lane's node reports when it has ended. */
  void onInLane(KeyState state) {
    scans.onLeftBehind(state.partition);
    if (state.changed) {
      state.reset();
      keys.advance(state);
      return;
    }
    keys.remove(state);
    if (settings.supersedable() && state.hasNewCommit) {
      reviews.accept(state.key);
    }
  }

  /** Looks up a key whose event in a lane is followed by further events. */
  void onNudged(String key, long now) {
    KeyState state = keys.find(key);
    if (state == null && keys.isFull()) {
      scans.scanAt(source.partitionOf(key), now);
      return;
    }
    state = state == null ? keys.add(key, source.partitionOf(key)) : state;
    state.onNudged();
    keys.advance(state);
  }

  /** Removes a key whose failure has just been stored, and schedules its retry. */
  void park(KeyState state, DeliveryFailure failure, long now) {
    if (failure.attempts() == 1) {
      parked.queueOf(failure.retry().group()).onFirstFailure(state.key);
    }
    // A retry does not need the time at which its event became pending.
    onParked(
        state,
        new PendingKey(state.key, failure.sequenceNumber(), Instant.EPOCH, Optional.of(failure)),
        now);
  }

  /** Removes a key that has a stored failure, and schedules its retry. */
  void onParked(KeyState state, PendingKey pending, long now) {
    keys.remove(state);
    schedule(pending, state.partition, settings.supersedable() && state.hasNewCommit, now);
  }

  private void schedule(PendingKey pending, int partition, boolean superseded, long now) {
    scans.onLeftBehind(partition);
    Entry evicted = scans.isHeld(partition) ? parked.offer(pending, superseded) : null;
    if (evicted != null) {
      scans.scanAt(source.partitionOf(evicted.key()), now + backoff.millisUntil(evicted.due()));
    }
  }

  /**
   * Starts the retries that are due. They get only a part of the slots, so that parked keys cannot
   * block healthy ones, and first retries have a part of their own.
   *
   * @param hasRoom returns whether a group may start another retry of a kind
   */
  void startRetries(BiPredicate<String, RetryKind> hasRoom, long now) {
    for (RetryKind kind : RetryKind.values()) {
      while (hasRetrySlot(kind) && !keys.isFull()) {
        Entry entry = parked.poll(kind, hasRoom, now);
        if (entry == null) {
          break;
        }
        // A key that is in memory is being looked up, which adds it to the queue again.
        if (keys.find(entry.key()) == null) {
          load(entry.pending(), source.partitionOf(entry.key()), kind, now);
        }
      }
    }
  }

  private boolean hasRetrySlot(RetryKind kind) {
    return kind == RetryKind.LATER
        ? keys.retrying(kind) < Math.max(1, settings.concurrency() / 2)
        : keys.retrying(RetryKind.FIRST) + keys.retrying(RetryKind.REQUESTED)
            < Math.max(1, settings.concurrency() / 4);
  }

  private void load(PendingKey pending, int partition, @Nullable RetryKind retry, long now) {
    if (keys.isFull()) {
      scans.scanAt(partition, now);
      return;
    }
    KeyState state = keys.add(pending.key(), partition);
    keys.setRetrying(state, retry);
    state.onFirstPending(pending);
    keys.advance(state);
  }
}
