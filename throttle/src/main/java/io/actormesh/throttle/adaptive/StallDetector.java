package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects a surge in which almost no request completes, as on a shared CPU, where each new request
 * slows all earlier ones. A {@link LimitRule} cannot react to it, because it receives no samples.
 *
 * <ul>
 *   <li>Inputs: the number of running requests at each arrival, and the last {@link Window}.
 *   <li>Formula: by Little's law, at most {@code throughput * timeout} requests can complete in
 *       time. The throughput is assumed to be at least 512 per second, so requests with long
 *       timeouts can wait in their thousands.
 *   <li>A larger backlog is a stall if it has grown for 100 ms and for four times the usual latency
 *       without completing a window. An operation that has no usual latency yet never stalls.
 * </ul>
 *
 * <p>The constants were tuned with {@code SurgeSimulationTest}. Thread-safe, but a concurrent
 * update may be lost.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StallDetector implements LimitRule {
  private static final int MIN_BACKLOG = 32;
  private static final int LONG_BACKLOG = 512;
  private static final double MIN_THROUGHPUT = 512 / 1e9;
  private static final double MIN_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int LATENCY_FACTOR = 4;

  private final LimitRule delegate;
  private volatile double throughput;
  private volatile double latencyNanos;
  private volatile boolean backlogged;
  private volatile long backloggedSinceNanos;

  /** Creates a detector that observes the windows of a rule. */
  public StallDetector(LimitRule delegate) {
    this.delegate = delegate;
  }

  @Override
  public double next(double limit, Window window) {
    if (window.throughput() > 0) {
      throughput = window.throughput();
      latencyNanos = window.meanProcessingNanos();
    }
    backlogged = false;
    return delegate.next(limit, window);
  }

  @Override
  public double late(double limit, int maxTimelyRequests) {
    return delegate.late(limit, maxTimelyRequests);
  }

  /** Records the arrival of a request and returns whether the running requests have stalled. */
  public boolean isStalled(int running, long timeoutNanos, long nowNanos) {
    boolean hasBacklog = running >= MIN_BACKLOG;
    if (hasBacklog != backlogged) {
      backloggedSinceNanos = nowNanos;
      backlogged = hasBacklog;
    }
    return running > LONG_BACKLOG
        && throughput > 0
        && running > Math.max(MIN_THROUGHPUT, throughput) * timeoutNanos
        && nowNanos - backloggedSinceNanos
            > Math.max(MIN_STALL_NANOS, LATENCY_FACTOR * latencyNanos);
  }
}
