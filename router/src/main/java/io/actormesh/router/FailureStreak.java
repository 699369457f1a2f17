package io.actormesh.router;

import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.annotations.ApiStatus;

/**
 * A counter of the consecutive failures of an endpoint. Failures within 10 ms of each other count
 * once, because a broken link or a crashed instance fails many calls simultaneously. Thread-safe;
 * updates do not allocate.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FailureStreak {

  /** The interval within which several failures count as a single failure. */
  public static final long MOMENT_NANOS = 10_000_000;

  private static final long RECENT_NANOS = 2_000_000_000;

  private final AtomicInteger length = new AtomicInteger();
  private volatile long latestNanos;

  /** Resets the number of consecutive failures to 0. Called when the endpoint replies. */
  public void end() {
    // The counter is almost always 0 already, and an unconditional write would invalidate the cache
    // line on other cores.
    if (length.get() != 0) {
      length.set(0);
    }
  }

  /**
   * Records a failure.
   *
   * @return the current number of consecutive failures
   */
  public int failed(long nowNanos) {
    int current = length.get();
    if (current > 0 && nowNanos - latestNanos < MOMENT_NANOS) {
      return current;
    }
    latestNanos = nowNanos;
    return length.incrementAndGet();
  }

  /** Sets the number of consecutive failures and the time of the latest failure. */
  public void set(int failures, long nowNanos) {
    latestNanos = nowNanos;
    length.set(failures);
  }

  /**
   * Returns whether the endpoint has failed in the last 2 seconds, even if it has replied since.
   */
  public boolean hasFailedRecently(long nowNanos) {
    long latest = latestNanos;
    return latest != 0 && nowNanos - latest < RECENT_NANOS;
  }

  /** Returns the number of consecutive failures. */
  public int length() {
    return length.get();
  }

  /**
   * Returns the time of the latest failure. The value is meaningful only if {@link #length()} is
   * positive.
   */
  public long latestNanos() {
    return latestNanos;
  }
}
