package io.actormesh.runtime.ingress.observe;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits logging to one message per minute, for events that clients can trigger at will. */
public final class LogRateLimiter {

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final AtomicLong lastNanos;

  public LogRateLimiter(long nowNanos) {
    this.lastNanos = new AtomicLong(nowNanos - MINUTE_NANOS);
  }

  /**
   * Returns whether a message may be logged now. Only one caller per minute gets {@code true}, even
   * under concurrent calls.
   */
  public boolean isDue(long nowNanos) {
    long last = lastNanos.get();
    return nowNanos - last >= MINUTE_NANOS && lastNanos.compareAndSet(last, nowNanos);
  }
}
