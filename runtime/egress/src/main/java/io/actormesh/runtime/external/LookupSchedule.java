package io.actormesh.runtime.external;

import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Computes the delay before the next lookup of an external service. Not thread-safe. */
final class LookupSchedule {

  /** The minimum time between the results of a watch, which combines a burst of changes. */
  private static final Duration CHANGE_INTERVAL = Duration.ofMillis(50);

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);
  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);

  /** The number of results without a change after which a watch is suspected of not waiting. */
  private static final int MAX_UNCHANGED = 5;

  private final Duration interval;
  private final RandomGenerator random;
  private Duration initialBackoff;
  private int failures;
  private int unchanged;

  LookupSchedule(Duration interval, RandomGenerator random) {
    this.interval = interval;
    this.random = random;
    // Calls fail until the first lookup succeeds, so it is retried sooner.
    this.initialBackoff = min(interval, SECOND);
  }

  /**
   * Returns the delay after a result.
   *
   * @param watching whether the next lookup waits for a change
   * @param elapsed the duration of the lookup
   */
  Duration afterResult(boolean watching, boolean changed, Duration elapsed) {
    initialBackoff = interval;
    failures = 0;
    unchanged =
        changed || elapsed.compareTo(SECOND) >= 0 ? 0 : Math.min(MAX_UNCHANGED, unchanged + 1);
    if (!watching) {
      return interval;
    }
    return max(
        Duration.ZERO, (unchanged < MAX_UNCHANGED ? CHANGE_INTERVAL : SECOND).minus(elapsed));
  }

  /** Returns the delay after a failure: an exponential backoff, plus up to half of it as jitter. */
  Duration afterFailure(Duration retryAfter) {
    Duration backoff =
        new ExponentialBackoff(initialBackoff, max(interval, MAX_BACKOFF)).after(failures++);
    Duration delay = max(backoff, min(retryAfter, MAX_RETRY_AFTER));
    return delay.plusNanos(random.nextLong(delay.toNanos() / 2));
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  private static Duration max(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}
