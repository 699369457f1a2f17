package io.actormesh.throttle.adaptive;

import io.actormesh.throttle.Limit;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A concurrency limit that a {@link LimitRule} adjusts after each window of completed requests. A
 * window closes when it has lasted 100 ms and contains 20 samples, or after 2 seconds with fewer
 * samples. An idle period of at least 1 second counts as an empty window.
 *
 * <p>Thread-safe and non-blocking. A sample is discarded if another thread is recording a sample at
 * the same time.
 */
public final class AdaptiveLimit implements Limit {

  private static final long MIN_WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int MIN_SAMPLES = 20;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LimitRule rule;
  private final int min;
  private final int max;
  private final AtomicBoolean updating = new AtomicBoolean();
  private volatile int value;

  /** Whether a request has been rejected for lack of capacity during the current window. */
  private volatile boolean saturated;

  /**
   * The time of the most recent completion. Unsynchronized, because it is only used to detect idle
   * periods.
   */
  private long lastCompletionNanos;

  // These fields are accessed only by the thread that has set the updating flag.
  private final Window window = new Window();
  private boolean windowStarted;
  private double fractionalLimit;

  /**
   * Creates a limit that starts at {@code initial} and stays between {@code min} and {@code max}.
   *
   * @param min the minimum limit, at least 1
   */
  public AdaptiveLimit(LimitRule rule, int min, int initial, int max) {
    if (min < 1 || initial < min || max < initial) {
      throw new IllegalArgumentException(
          "min, initial, max: "
              + (min + ", " + initial + ", " + max)
              + " (expected: 1 <= min <= initial <= max)");
    }
    this.rule = rule;
    this.min = min;
    this.max = max;
    this.fractionalLimit = initial;
    this.value = initial;
  }

  @Override
  public int value() {
    return value;
  }

  @Override
  public void begun(long nowNanos) {
    long idleSince = lastCompletionNanos;
    if (nowNanos - idleSince < IDLE_NANOS || !updating.compareAndSet(false, true)) {
      return;
    }
    try {
      if (windowStarted) {
        saturated = false;
        window.restart(idleSince);
        window.extendTo(nowNanos);
        updateLimit(nowNanos);
      }
    } finally {
      updating.set(false);
    }
  }

  @Override
  public void ended(Work work, Outcome outcome, long latencyNanos, int inFlight, long nowNanos) {
    lastCompletionNanos = nowNanos;
    if (outcome == Outcome.IGNORED || !updating.compareAndSet(false, true)) {
      return;
    }
    try {
      if (!windowStarted) {
        windowStarted = true;
        window.restart(nowNanos - latencyNanos);
      }
      window.add(outcome, work.waitedNanos(), latencyNanos, inFlight, nowNanos);
      long remainingNanos = work.timeLeftNanos(nowNanos);
      window.recordTimeout((double) remainingNanos + latencyNanos);
      if (remainingNanos < 0) {
        window.markDeadlineMissed();
      } else if (outcome == Outcome.SUCCESS && remainingNanos > latencyNanos) {
        window.markEarlyCompletion();
      }
      if (isWindowComplete()) {
        updateLimit(nowNanos);
      }
    } finally {
      updating.set(false);
    }
  }

  /**
   * Reports that more requests are in flight than can complete before their deadlines. See {@link
   * LimitRule#late}.
   */
  public void late(int maxTimelyRequests) {
    // The update is skipped if another thread is updating the limit. This is safe, because later
    // requests report the overload again.
    if (updating.compareAndSet(false, true)) {
      try {
        set(rule.late(fractionalLimit, maxTimelyRequests));
      } finally {
        updating.set(false);
      }
    }
  }

  /**
   * Reports that a request was rejected for lack of capacity or that callers are shedding load. In
   * both cases, the number of requests in flight underestimates the demand.
   */
  public void full() {
    if (!saturated) {
      saturated = true;
    }
  }

  private boolean isWindowComplete() {
    long length = window.lengthNanos();
    return length >= MIN_WINDOW_NANOS
        && (window.count() >= MIN_SAMPLES || length >= MAX_WINDOW_NANOS);
  }

  private void updateLimit(long nowNanos) {
    if (saturated || window.mostInFlight() >= max) {
      saturated = false;
      window.markSaturated();
    }
    set(rule.next(fractionalLimit, window));
    window.restart(nowNanos);
  }

  private void set(double next) {
    fractionalLimit = Math.max(min, Math.min(max, next));
    value = (int) fractionalLimit;
  }
}
