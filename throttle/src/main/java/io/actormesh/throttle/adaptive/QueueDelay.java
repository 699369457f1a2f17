package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;

/**
 * A limit rule based on the queueing delay that the server measures for admitted requests ({@code
 * Work.waitedNanos}). Unlike rules that infer the delay from latency, it never needs to reduce
 * concurrency to measure the no-load latency.
 *
 * <p>By Little's law, the standing queue length is {@code throughput * minQueueDelay}. The target
 * length is {@code max(5, throughput * 5 ms)}. The first matching case applies:
 *
 * <ul>
 *   <li>If more than half of the requests were dropped, the limit is halved.
 *   <li>If the standing queue exceeds the target, the limit is set to the number of requests being
 *       processed plus the target.
 *   <li>If the limit was not reached, it grows by 5% plus 1 while less than 80% of it is in use, so
 *       that bursts are admitted.
 *   <li>If requests wait mainly in unmeasured places, such as a database, and more concurrency does
 *       not increase throughput, the limit shrinks by 3% to 20%. This prevents upward drift under
 *       sustained overload.
 *   <li>Otherwise, the limit grows by {@code min(0.1 * limit + 1, (target - standing) / 2)}.
 * </ul>
 *
 * <p>As in CoDel (Nichols and Jacobson, 2012), only a standing queue is treated as overload.
 */
public final class QueueDelay implements LimitRule {

  /**
   * The target queueing delay. A standing queue exists if every request in a window waits longer
   * than this.
   */
  private static final double TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * The minimum target queue length, which ensures that a request is always waiting when the server
   * becomes free.
   */
  private static final double MIN_TARGET_LENGTH = 5;

  /**
   * The throughput elasticity (percent of throughput gained per percent of added concurrency) below
   * which the limit is reduced.
   */
  private static final double MIN_ELASTICITY = 0.06;

  /**
   * The server's own queue is considered the bottleneck if requests spend more than this fraction
   * of their latency waiting in it.
   */
  private static final double MIN_QUEUE_TIME_FRACTION = 0.1;

  /**
   * The limit is considered underutilized if the peak number of requests in flight is below this
   * fraction of the limit.
   */
  private static final double UNDERUTILIZED_FRACTION = 0.8;

  private static final double INITIAL_SHRINK = 0.03;
  private static final double MAX_SHRINK = 0.2;

  private final ThroughputElasticity elasticity = new ThroughputElasticity();
  private double shrink = INITIAL_SHRINK;

  @Override
  public double next(double limit, Window window) {
    if (window.dropped() * 2 > window.count()) {
      // Most requests were dropped, so the limit is reduced regardless of the other signals.
      return limit / 2;
    }
    double standing = standingLength(window);
    double target = targetLength(window);
    if (standing > target) {
      double processing = window.throughput() * (window.meanTookNanos() - window.meanWaitedNanos());
      return processing + target;
    }
    if (window.mostInFlight() < (int) limit) {
      // The limit was not reached. It grows to leave room for bursts, unless at least 80% of it is
      // in use, in which case the difference may be random variation.
      return window.mostInFlight() < UNDERUTILIZED_FRACTION * limit ? limit * 1.05 + 1 : limit;
    }
    if (limit > MIN_TARGET_LENGTH && !isQueueBottleneck(window)) {
      if (!elasticity.addWindow(window)) {
        return limit;
      }
      if (!elasticity.isAtLeast(MIN_ELASTICITY)) {
        return decrease(limit);
      }
    }
    shrink = INITIAL_SHRINK;
    return limit + Math.min(limit * 0.1 + 1, (target - standing) / 2);
  }

  /** Returns whether the standing queue in the window exceeded the target length. */
  static boolean hasStandingQueue(Window window) {
    return standingLength(window) > targetLength(window);
  }

  /**
   * Returns the length of the standing queue, derived from the minimum queueing delay by Little's
   * law.
   */
  private static double standingLength(Window window) {
    return window.throughput() * window.leastWaitedNanos();
  }

  /** Returns the target queue length. */
  private static double targetLength(Window window) {
    return Math.max(MIN_TARGET_LENGTH, window.throughput() * TARGET_NANOS);
  }

  private static boolean isQueueBottleneck(Window window) {
    return window.meanWaitedNanos() > MIN_QUEUE_TIME_FRACTION * window.meanTookNanos();
  }

  /**
   * Returns a reduced limit. The step grows with each consecutive reduction, so that a limit that
   * is far too high converges quickly.
   */
  private double decrease(double limit) {
    double next = limit * (1 - shrink);
    shrink = Math.min(MAX_SHRINK, shrink * 1.5);
    return next;
  }
}
