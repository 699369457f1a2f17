package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings the keys that scans find in the database into memory, as far as there is room. Parked keys
 * stay in the database until their retry. Times are in milliseconds. Not thread-safe.
 */
final class Backlog {
  /** The time after a successful retry during which a scan waits for room in the retry queue. */
  private static final long RECOVERY_WINDOW = 1000;

  private final EventSource source;
  private final DeliveryLimits limits;
  private final KeyTable keys;
  private final PartitionScans scans;
  private final RetryBackoff backoff;
  private final RetryQueue retries;
  private long recoveringUntil = Long.MIN_VALUE;

  Backlog(
      EventSource source,
      DeliveryLimits limits,
      KeyTable keys,
      PartitionScans scans,
      RetryBackoff backoff) {
    this.source = source;
    this.limits = limits;
    this.keys = keys;
    this.scans = scans;
    this.backoff = backoff;
    this.retries = new RetryQueue(limits.retries());
  }

  /**
   * Returns the next page to scan, or null. While retries succeed, a scan waits for them, so that
   * one pass recovers all keys after an outage. While they fail, it continues and evicts parked
   * keys, so that it still finds the healthy ones.
   */
  Task.@Nullable Scan nextScan(long now) {
    boolean awaitsRetries = now < recoveringUntil && !retries.hasRoomFor(limits.scanPage());
    return awaitsRetries || keys.size() >= limits.scannedKeys()
        ? null
        : scans.nextScan(limits.scanPage(), now);
  }

  void onScanned(Task.Scan scan, List<PendingKey> page, long now) {
    int partition = scan.partition();
    for (PendingKey pending : page) {
      KeyState state = keys.find(pending.key());
      if (state != null && !state.isUnstarted()) {
        continue;
      }
      if (pending.failure().isPresent()) {
        scans.countParked(partition);
        schedule(pending, partition, scans.isEager(partition) ? 0 : remainingMillis(pending), now);
      } else if (state == null) {
        load(pending, partition, false, now);
      }
    }
    if (page.size() < scan.limit()) {
      scans.finish(partition, now);
    } else {
      scans.continueAfter(partition, page.get(page.size() - 1).key());
    }
  }

  /** Schedules the retry of a key that has a stored failure. */
  void onParked(PendingKey pending, int partition, long now) {
    schedule(pending, partition, remainingMillis(pending), now);
  }

  private long remainingMillis(PendingKey parked) {
    return backoff.remainingMillis(parked.failure().orElseThrow());
  }

  private void schedule(PendingKey pending, int partition, long remaining, long now) {
    if (remaining > 0) {
      scans.scanAt(partition, now + remaining);
      return;
    }
    scans.onLeftBehind(partition);
    PendingKey evicted = retries.offer(pending);
    if (evicted != null) {
      scans.scanAt(source.partitionOf(evicted.key()), now);
    }
  }

  /** Removes a key whose failure has been stored, and schedules its retry. */
  void park(KeyState state, DeliveryFailure failure, long now) {
    keys.remove(state);
    scans.scanAt(state.partition, now + backoff.remainingMillis(failure));
  }

  /** Starts retries until {@code maxRetries} are in progress. */
  void startRetries(int maxRetries, OutageBackoff outage, long now) {
    while (keys.retrying() < maxRetries && !keys.isFull()) {
      boolean allowed = outage.allowsRetry(now);
      PendingKey pending =
          allowed ? retries.poll() : outage.isTotal() ? null : retries.pollRecent();
      if (pending == null) {
        return;
      }
      // A key that is in memory is being looked up, which adds it to the queue again.
      if (keys.find(pending.key()) == null) {
        load(pending, source.partitionOf(pending.key()), true, now);
        if (allowed) {
          outage.onRetry(now);
        }
      }
    }
  }

  void onRetrySucceeded(long now) {
    recoveringUntil = now + RECOVERY_WINDOW;
  }

  private void load(PendingKey pending, int partition, boolean retry, long now) {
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
