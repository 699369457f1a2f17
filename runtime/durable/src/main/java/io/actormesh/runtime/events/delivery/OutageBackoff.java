package io.actormesh.runtime.events.delivery;

import java.util.HashSet;
import java.util.Set;

/**
 * The backoff of a consumer as a whole. If many deliveries of different keys fail without a
 * success, the cause is the target and not an event. Only a few retries per second then probe it,
 * whatever the backlog. Every key still gets its first attempt, so that many failing keys delay no
 * healthy one. Times are in milliseconds. Not thread-safe.
 */
final class OutageBackoff {

  static final int MIN_FAILURES = 200;
  static final int MIN_KEYS = 8;
  static final long PROBE_INTERVAL = 250;

  private final Set<String> keys = new HashSet<>();
  private long failures;
  private long nextProbe = Long.MIN_VALUE;

  void onFailed(String key) {
    failures++;
    if (keys.size() < MIN_KEYS) {
      keys.add(key);
    }
  }

  /** Ends the series of failures, and returns whether it has affected many keys. */
  boolean reset() {
    boolean general = keys.size() >= MIN_KEYS;
    failures = 0;
    keys.clear();
    return general;
  }

  boolean isActive() {
    return failures >= MIN_FAILURES && keys.size() >= MIN_KEYS;
  }

  boolean allowsRetry(long now) {
    return !isActive() || now >= nextProbe;
  }

  void onRetry(long now) {
    nextProbe = now + PROBE_INTERVAL;
  }
}
