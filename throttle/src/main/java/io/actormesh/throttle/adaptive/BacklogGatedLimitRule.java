package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * A decorator that applies a limit rule only once the backlog is growing. A constant backlog, such
 * as a batch job with 200 calls in flight, is not limited. Rejecting its calls would not help,
 * because the caller already waits for replies before sending more.
 *
 * <ul>
 *   <li>Inputs: the {@link Window}s of completed requests.
 *   <li>States: initially inactive, with no limit. The rule becomes active when a standing queue
 *       has lasted 500 ms and either the peak concurrency has exceeded {@code 1.1 * previousPeak +
 *       3} in two consecutive windows or the server has run out of capacity. It becomes inactive
 *       again when the limit has not been reached for 1 second. If requests were dropped or queued
 *       downstream, an idle period must last 1 minute instead.
 * </ul>
 *
 * <p>The constants were tuned with {@code HostSimulationTest} and {@code
 * DownstreamQueueSimulationTest}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class BacklogGatedLimitRule implements LimitRule {

  private static final long MIN_STANDING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long DEACTIVATE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The factor by which idle time is discounted if the server may have been ejected. Callers eject
   * a server whose requests time out, so it is idle although the demand persists. Without a limit,
   * their return would flood the server and cause the next ejection.
   */
  private static final int IDLE_DISCOUNT = 60;

  /**
   * The factor by which the peak concurrency must grow for a window to count as growing. The new
   * peak must exceed {@code previousPeak * GROWTH_FACTOR + GROWTH_MARGIN}.
   */
  private static final double GROWTH_FACTOR = 1.1;

  private static final int GROWTH_MARGIN = 3;

  /**
   * The number of consecutive windows in which the concurrency must grow to indicate overload. A
   * new batch job raises the concurrency only once, whereas overload keeps raising it.
   */
  private static final int MIN_GROWING_WINDOWS = 2;

  private final LimitRule delegate;
  private final DownstreamQueueEstimator downstream = new DownstreamQueueEstimator();
  private final LimitProbe probe = new LimitProbe(downstream::resetBaseline);
  private final SlowdownDetector slowdown = new SlowdownDetector();
  private boolean active;

  /** The time since the limit was last reached. Used only while the rule is active. */
  private long belowLimitNanos;

  /**
   * Whether requests have been dropped or have queued downstream since the rule became active. A
   * downstream queue counts because it is detected only when requests are close to their deadlines.
   */
  private boolean mayBeEjected;

  // While the rule is inactive, these fields track the age of the standing queue and the peak
  // concurrency since it formed.
  private long standingNanos;
  private int peakInFlight;

  /**
   * The number of consecutive windows in which the concurrency significantly exceeded its previous
   * peak.
   */
  private int growingWindows;

  public BacklogGatedLimitRule(LimitRule delegate) {
    this(delegate, false);
  }

  /**
   * Creates a rule that applies the given rule only during overload.
   *
   * @param active whether to start in the active state. This is needed if the server may already be
   *     overloaded, because a backlog that has reached its maximum size stops growing and would
   *     never activate the rule
   */
  BacklogGatedLimitRule(LimitRule delegate, boolean active) {
    this.delegate = delegate;
    this.active = active;
  }

  /** Returns the delegate's limit during overload, and {@link Double#MAX_VALUE} otherwise. */
  @Override
  public double next(double limit, Window window) {
    double current = active ? limit : Math.min(limit, Math.max(1, window.mostInFlight()));
    // The downstream queue estimator must see every window, so it is called even if its result is
    // not needed.
    boolean downstreamQueue = downstream.detectQueue(window, active);
    active =
        active ? !shouldDeactivate(limit, window) : isBacklogGrowing(window) || downstreamQueue;
    if (!active) {
      downstream.reset();
      probe.reset();
      slowdown.reset();
      mayBeEjected = false;
      return Double.MAX_VALUE;
    }
    if (window.count() == 0) {
      // An empty window has no samples from which to estimate the capacity.
      return current;
    }
    mayBeEjected |= downstreamQueue || window.dropped() > 0;
    if (downstreamQueue) {
      double restoredLimit = slowdown.next(window);
      if (restoredLimit > 0) {
        downstream.resetBaseline(window);
        probe.reset();
        return Math.max(current, restoredLimit);
      }
      double probeLimit = probe.next(current, window);
      if (probeLimit > 0) {
        return probeLimit;
      }
      window.addDownstreamDelay(downstream.queueTimeNanos(window));
    }
    double next = delegate.next(current, window);
    // The limit is not raised while the number of requests in flight stays below it. Otherwise, the
    // limit could grow enough to admit a large burst, and the resulting backlog would make later
    // requests miss their deadlines.
    return belowLimitNanos > 0 ? Math.min(current, next) : next;
  }

  /**
   * Activates the limit immediately, without waiting for the backlog to grow. The limit is capped
   * at half the number of requests that can complete before their deadlines. This is enough to keep
   * the server busy until the delegate rule has collected more samples.
   */
  @Override
  public double late(double limit, int maxTimelyRequests) {
    active = true;
    belowLimitNanos = 0;
    resetBacklog();
    return Math.min(limit, maxTimelyRequests / 2.0);
  }

  /** Returns whether the number of requests in flight has stayed below the limit for 1 second. */
  private boolean shouldDeactivate(double limit, Window window) {
    boolean reached = window.mostInFlight() >= (int) limit || window.wasSaturated();
    boolean discounted = mayBeEjected && window.count() == 0;
    belowLimitNanos =
        reached ? 0 : belowLimitNanos + window.lengthNanos() / (discounted ? IDLE_DISCOUNT : 1);
    if (belowLimitNanos < DEACTIVATE_AFTER_NANOS) {
      return false;
    }
    belowLimitNanos = 0;
    resetBacklog();
    return true;
  }

  /** Returns whether there is a standing queue that keeps growing. */
  private boolean isBacklogGrowing(Window window) {
    if (!QueueDelay.hasStandingQueue(window) && window.dropped() == 0) {
      resetBacklog();
      return false;
    }
    int previousPeak = peakInFlight;
    standingNanos += window.lengthNanos();
    peakInFlight = Math.max(peakInFlight, window.mostInFlight());
    growingWindows =
        previousPeak > 0 && window.mostInFlight() > previousPeak * GROWTH_FACTOR + GROWTH_MARGIN
            ? growingWindows + 1
            : 0;
    return previousPeak > 0
        && standingNanos > MIN_STANDING_NANOS
        && (growingWindows >= MIN_GROWING_WINDOWS || window.wasSaturated());
  }

  private void resetBacklog() {
    standingNanos = 0;
    peakInFlight = 0;
    growingWindows = 0;
  }
}
