package io.actormesh.runtime.events.delivery;

import java.util.HashSet;
import java.util.Set;

/**
 * The backoff of a consumer as a whole. If many deliveries of different keys fail and no retry
 * succeeds, the cause is the target and not an event. Only a few retries per second then probe it,
 * whatever the backlog. Every key still gets its first attempt, so that many failing keys delay no
 * healthy one.
 *
 * <p>A successful first attempt does not end the backoff, because a handler may ignore an event
 * without calling its target. It only exempts the first retries of each key. Times are in
 * milliseconds. Not thread-safe.
 */
final class OutageBackoff {

  static final int MIN_FAILURES = 200;
  static final int MIN_KEYS = 8;
  static final long PROBE_INTERVAL = 250;

  private final Set<String> keys = new HashSet<>();
  private long failuresSinceRetry;
  private long failuresSinceSuccess;
  private long nextProbe = Long.MIN_VALUE;

  void onFailed(String key) {
    failuresSinceRetry++;
    failuresSinceSuccess++;
    if (keys.size() < MIN_KEYS) {
      keys.add(key);
    }
  }

  void onFirstAttemptSucceeded() {
    failuresSinceSuccess = 0;
  }

  /**
   * Returns whether a successful retry shows that the failures of the other keys have ended too.
   */
  boolean indicatesRecovery(int attempt) {
    // If other keys fail permanently, a brief failure of one key does not indicate an outage.
    return keys.size() >= MIN_KEYS && (isTotal() || attempt > RetryQueue.RECENT_ATTEMPTS);
  }

  void reset() {
    failuresSinceRetry = 0;
    failuresSinceSuccess = 0;
    keys.clear();
  }

  /** Returns whether all deliveries fail, including the first attempts. */
  boolean isTotal() {
    return failuresSinceSuccess >= MIN_FAILURES && keys.size() >= MIN_KEYS;
  }

  /** Returns whether any parked key may be retried now. */
  boolean allowsRetry(long now) {
    return failuresSinceRetry < MIN_FAILURES || keys.size() < MIN_KEYS || now >= nextProbe;
  }

  void onRetry(long now) {
    nextProbe = now + PROBE_INTERVAL;
  }
}
