package io.actormesh.runtime.host.instance;

import java.util.concurrent.TimeUnit;

/**
 * Detects queued calls of an operation that can no longer meet their deadline. Such calls are
 * rejected as overload while their callers are still waiting, so that they can be retried
 * elsewhere.
 *
 * <ul>
 *   <li>Inputs: the service times of the operation's calls, from start to reply, and the remaining
 *       and total time of a queued call.
 *   <li>Formula: a call is late if its remaining time is less than the minimum recent service time
 *       plus an allowance for delivering the rejection. The minimum covers the last one to two
 *       seconds in which there were replies. It is capped at a quarter of the call's total time,
 *       and the allowance is an eighth of that time but at most 50 ms. The caps ensure that calls
 *       are still attempted after a slow start of the service.
 * </ul>
 *
 * <p>The constants were tuned with {@code LateCallDetectorTest} and {@code OverloadTest}. This
 * class is thread-safe, but one of two concurrent updates may be lost.
 */
public final class LateCallDetector {

  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_DELIVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int DELIVERY_TIME_DIVISOR = 8;
  private static final int SERVICE_TIME_DIVISOR = 4;

  private volatile long minServiceNanos;
  private long windowMinNanos = Long.MAX_VALUE;
  private long windowStartNanos;

  /** Records the service time of a call, measured from its start to its reply. */
  void recordServiceTime(long serviceNanos, long nowNanos) {
    if (minServiceNanos == 0 || nowNanos - windowStartNanos >= WINDOW_NANOS) {
      minServiceNanos = Math.min(windowMinNanos, serviceNanos);
      windowMinNanos = serviceNanos;
      windowStartNanos = nowNanos;
    } else if (serviceNanos < windowMinNanos) {
      windowMinNanos = serviceNanos;
      minServiceNanos = Math.min(minServiceNanos, serviceNanos);
    }
  }

  /**
   * Returns whether a queued call can no longer meet its deadline.
   *
   * @param remainingNanos the time until the call's deadline
   * @param totalNanos the time from the call's arrival to its deadline
   */
  boolean isLate(long remainingNanos, long totalNanos) {
    return remainingNanos
        < Math.min(minServiceNanos, totalNanos / SERVICE_TIME_DIVISOR)
            + Math.min(MAX_DELIVERY_NANOS, totalNanos / DELIVERY_TIME_DIVISOR);
  }
}
