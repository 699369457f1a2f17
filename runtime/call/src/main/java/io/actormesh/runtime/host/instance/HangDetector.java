package io.actormesh.runtime.host.instance;

/**
 * Detects that an operation has stopped replying: it has had no result for a quarter of the timeout
 * and for twice its last service time. Thread-safe, but a concurrent update may be lost.
 */
public final class HangDetector {
  private static final int TIMEOUT_DIVISOR = 4;

  private volatile boolean waiting;
  private volatile long waitingSinceNanos;
  private volatile long lastServiceNanos;

  void onStarted(long nowNanos) {
    if (!waiting) {
      waitingSinceNanos = nowNanos;
      waiting = true;
    }
  }

  void onResult(long serviceNanos) {
    lastServiceNanos = serviceNanos;
    waiting = false;
  }

  boolean isHung(long timeoutNanos, long nowNanos) {
    return waiting && isOverlong(nowNanos - waitingSinceNanos, timeoutNanos);
  }

  /** Returns whether a wait for a result has lasted long enough to count as a hang. */
  boolean isOverlong(long waitedNanos, long timeoutNanos) {
    return waitedNanos > Math.max(timeoutNanos / TIMEOUT_DIVISOR, 2 * lastServiceNanos);
  }
}
