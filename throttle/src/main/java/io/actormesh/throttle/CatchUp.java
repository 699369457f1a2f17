package io.actormesh.throttle;

import java.util.concurrent.TimeUnit;

/**
 * One stream's share of the permits that became due while it waited for a timer. The share is
 * measured as time on the {@link PermitSchedule}.
 *
 * <p>The share expires unless the stream uses it at twice the limiter's rate or faster. A stream
 * that is idle or backpressured therefore cannot save it. Not thread-safe.
 */
final class CatchUp {

  /** The delay that is attributed to thread scheduling instead of backpressure. */
  static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private boolean active;
  private long shareNanos;
  private long deadlineNanos;

  void assign(long nanos) {
    active = true;
    shareNanos = nanos;
  }

  /** Starts the expiry, when the stream's own thread has received the permit it waited for. */
  void start(long nowNanos) {
    deadlineNanos = nowNanos + TOLERANCE_NANOS;
  }

  void spend(long nanos) {
    shareNanos = Math.max(0, shareNanos - nanos);
    deadlineNanos += nanos / 2;
  }

  void end() {
    active = false;
  }

  boolean isActive(long nowNanos) {
    return active && nowNanos <= deadlineNanos;
  }

  long shareNanos() {
    return shareNanos;
  }
}
