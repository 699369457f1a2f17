package io.actormesh.runtime.events.delivery;

import java.util.HashSet;
import java.util.Set;

/**
 * The backoff of a group of failures as a whole. If many keys fail and no retry succeeds, the cause
 * is the target and not an event. Only a few retries per second then probe it, whatever the
 * backlog. First attempts and first retries are exempt.
 *
 * <p>A successful retry permits a fixed number of further retries. The rate therefore grows
 * exponentially after an outage, but not after the recovery of a single key. A successful first
 * attempt proves nothing, because a handler may ignore an event without calling its target. Times
 * are in milliseconds. Not thread-safe.
 */
final class OutageBackoff {
  private static final int MAX_BUDGET = 200;
  private static final int MIN_KEYS = 8;
  private static final long PROBE_INTERVAL = 250;

  /** The number of due retries that a successful retry permits. */
  private static final int RETRIES_PER_SUCCESS = 16;

  /** The number of keys whose backoff a successful retry ends during a recovery. */
  private static final int EARLY_RETRIES_PER_SUCCESS = 2;

  private static final int MAX_EARLY_RETRIES = 64;

  /** The time after a successful retry for which a recovery continues. */
  private static final long RECOVERY_WINDOW = 1000;

  private final Set<String> keys = new HashSet<>();
  private int budget = MAX_BUDGET;
  private int earlyRetries;
  private long nextProbe = Long.MIN_VALUE;
  private long recoveringUntil = Long.MIN_VALUE;
  private long succeedingUntil = Long.MIN_VALUE;

  void onFailed(String key, int attempt) {
    // Later retries are charged when they start, because they may hang.
    if (attempt <= 2) {
      budget = Math.max(0, budget - 1);
    }
    if (keys.size() < MIN_KEYS) {
      keys.add(key);
    }
    earlyRetries /= 2;
    if (earlyRetries == 0) {
      recoveringUntil = Long.MIN_VALUE;
    }
  }

  /** Records a successful retry, and returns whether it may be the first after an outage. */
  boolean onRetrySucceeded(int attempt, long now) {
    boolean recovering = now < recoveringUntil;
    boolean begins = !recovering && (isLimited() || attempt > RetryQueue.RECENT_ATTEMPTS);
    // A key that recovers from a brief failure does not indicate that older failures have ended.
    if (attempt > 2 && (begins || recovering)) {
      int remaining = recovering ? earlyRetries : 0;
      earlyRetries = Math.min(MAX_EARLY_RETRIES, remaining + EARLY_RETRIES_PER_SUCCESS);
      recoveringUntil = now + RECOVERY_WINDOW;
    }
    succeedingUntil = now + RECOVERY_WINDOW;
    budget += RETRIES_PER_SUCCESS;
    if (budget >= MAX_BUDGET) {
      reset();
    }
    return attempt > 2 && begins;
  }

  void reset() {
    budget = MAX_BUDGET;
    keys.clear();
  }

  /** Returns whether only probes are permitted. */
  boolean isLimited() {
    return budget == 0 && keys.size() >= MIN_KEYS;
  }

  /** Returns whether a retry has just succeeded. */
  boolean isSucceeding(long now) {
    return now < succeedingUntil;
  }

  /** Returns whether a key may be retried now, if it is due. */
  boolean allowsRetry(long now) {
    return !isLimited() || now >= nextProbe;
  }

  /** Returns whether a key may be retried before it is due. */
  boolean allowsEarlyRetry(long now) {
    return earlyRetries > 0 && now < recoveringUntil;
  }

  void onRetry(boolean early, long now) {
    budget = Math.max(0, budget - 1);
    earlyRetries -= early ? 1 : 0;
    nextProbe = now + PROBE_INTERVAL;
  }
}
