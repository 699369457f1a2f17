package io.actormesh.runtime.time;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * Allows one message per interval and counts the others, for events that can occur at any rate.
 * Thread-safe and lock-free.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class LogThrottle {

  private final long intervalNanos;
  private final AtomicLong nextNanos;
  private final AtomicLong omitted = new AtomicLong();

  /** Creates a throttle whose first message is due. */
  public LogThrottle(Duration interval, long nowNanos) {
    this.intervalNanos = interval.toNanos();
    this.nextNanos = new AtomicLong(nowNanos);
  }

  /** Creates a throttle for the warnings that clients can trigger at will. */
  public static LogThrottle oncePerMinute(long nowNanos) {
    return new LogThrottle(Duration.ofMinutes(1), nowNanos);
  }

  /**
   * Returns the number of messages omitted since the last one, or -1 if this one is omitted too.
   */
  public long tryAcquire(long nowNanos) {
    long next = nextNanos.get();
    if (nowNanos - next < 0 || !nextNanos.compareAndSet(next, nowNanos + intervalNanos)) {
      omitted.incrementAndGet();
      return -1;
    }
    return omitted.getAndSet(0);
  }

  /** Returns whether a message may be logged now, and if so, starts the next interval. */
  public boolean isDue(long nowNanos) {
    return tryAcquire(nowNanos) >= 0;
  }
}
