package io.actormesh.throttle.queue;

import io.actormesh.throttle.AdmissionLevel;
import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A server's request queue with overload control, which combines priorities, adaptive limits and
 * fair shares.
 *
 * <ul>
 *   <li>There are four priority classes, which are served in strict priority order.
 *   <li>Within a class, callers are served in turn ({@link FairQueue}).
 *   <li>All requests are admitted while the server keeps up. Under overload, each class is limited
 *       to the concurrency that keeps the server busy and the queueing delay short. That limit is
 *       divided among the callers by weight ({@link Work#weight}).
 *   <li>The limit takes effect immediately if more requests are in flight than can complete before
 *       their deadlines.
 * </ul>
 *
 * <p>Any thread may admit, add and complete requests, but only one thread at a time may take them.
 * This class does not enforce a fixed bound on the number or size of queued requests.
 *
 * @param <E> the type of the queued requests
 */
public final class AdmissionQueue<E extends QueuedWork> {

  /**
   * The fraction of a request's remaining time that it may spend in the queue. The rest is a margin
   * for requests that take longer than average.
   */
  private static final double MAX_QUEUE_TIME_FRACTION = 0.75;

  private final List<PriorityClassQueue<E>> classQueues = new ArrayList<>();
  private final DequeueIntervalEstimate dequeueInterval = new DequeueIntervalEstimate();
  private final CallerTimeoutEstimate callerTimeout = new CallerTimeoutEstimate();
  private final AdmissionLevel admissionLevel = new AdmissionLevel();

  /**
   * Creates an empty queue with the default limit algorithm.
   *
   * @param name the name of the limit, which is reported in rejections
   */
  public AdmissionQueue(String name) {
    this(name, () -> LimitAlgorithm.ADAPTIVE);
  }

  /**
   * Creates an empty queue.
   *
   * @param name the name of the limit, which is reported in rejections
   * @param algorithm supplies the limit algorithm; called about 10 times per second
   */
  public AdmissionQueue(String name, Supplier<LimitAlgorithm> algorithm) {
    for (int i = 0; i < AdmissionLevel.CLASSES; i++) {
      classQueues.add(new PriorityClassQueue<>(name, algorithm));
    }
  }

  /**
   * Tries to admit a request to the queue. An admitted request must be released with {@link
   * #release}.
   */
  public Decision tryAdmit(E work, long nowNanos) {
    PriorityClassQueue<E> queue = queueFor(work);
    long remainingNanos = work.timeLeftNanos(nowNanos);
    if (callerTimeout.recordAndCheckTypical(remainingNanos) && queue.isUnlimited()) {
      queue.checkDeadlineCapacity(maxTimelyRequests(work, remainingNanos));
    }
    Decision decision = queue.tryAdmit(work, nowNanos);
    if (work.isRetry()) {
      return decision;
    }
    if (decision.admitted()) {
      admissionLevel.onAdmitted(work.priorityClass(), nowNanos);
    } else {
      admissionLevel.onRejected(work.priorityClass(), nowNanos);
    }
    if (AdmissionLevel.affectsClass(admissionLevel.cut(), work.priorityClass())) {
      // Callers are shedding requests of this priority class, so the low arrival rate does not mean
      // that the overload has ended. The concurrency limit must stay in effect.
      queue.markSaturated();
    }
    return decision;
  }

  /**
   * Returns the maximum number of requests of the same priority class that may be in flight without
   * making the given request miss its deadline.
   */
  private long maxTimelyRequests(E work, long remainingNanos) {
    long intervalNanos = dequeueInterval.intervalNanosFor(remainingNanos);
    if (intervalNanos == 0) {
      return Long.MAX_VALUE;
    }
    long capacity = (long) (MAX_QUEUE_TIME_FRACTION * remainingNanos / intervalNanos);
    for (int priority = 0; priority < work.priorityClass(); priority++) {
      capacity -= classQueues.get(priority).limiter.inFlight();
    }
    return Math.max(0, capacity);
  }

  /** Returns the current concurrency limit of a priority class, or 0 if the class is unlimited. */
  public int limit(int priority) {
    int limit = (int) classQueues.get(priority).limiter.limit();
    return limit == PriorityClassQueue.UNLIMITED ? 0 : limit;
  }

  /**
   * Returns the number of priority levels that callers should shed. See {@link AdmissionLevel#cut}.
   */
  public int cut() {
    return admissionLevel.cut();
  }

  /**
   * Records that a request will be queued although {@link #tryAdmit} rejected it, as happens in
   * shadow mode.
   */
  public void admitAnyway(E work, long nowNanos) {
    queueFor(work).limiter.admitAnyway(work, nowNanos);
  }

  /**
   * Reports that a request admitted by {@link #tryAdmit} was rejected by another capacity limit.
   * The request must still be released.
   */
  public void markSaturated(E work) {
    queueFor(work).markSaturated();
  }

  /** Adds an admitted request to the queue. */
  public void add(E work) {
    queueFor(work).add(work);
  }

  /**
   * Removes and returns the next request, or null if the queue is empty. A request that is being
   * added concurrently may be missed. Requests that completed while queued are also returned.
   *
   * @param newestFirst whether to switch to LIFO order when a standing queue has lasted 100 ms,
   *     which is useful if callers have short timeouts
   */
  public @Nullable E take(boolean newestFirst, long nowNanos) {
    for (PriorityClassQueue<E> queue : classQueues) {
      E work = queue.take(newestFirst, dequeueInterval, nowNanos);
      if (work != null) {
        return work;
      }
    }
    return null;
  }

  /**
   * Removes and returns a request that should be shed, or null if no request needs to be shed. If a
   * priority class has far more requests in flight than its current limit, its oldest request is
   * returned. Otherwise, requests that were admitted before the overload was detected would delay
   * all later requests.
   */
  public @Nullable E takeSurplus() {
    for (PriorityClassQueue<E> queue : classQueues) {
      E work = queue.takeSurplus();
      if (work != null) {
        return work;
      }
    }
    return null;
  }

  /** Charges the run time of the most recently taken request to its caller, for fair queueing. */
  public void recordRunTime(E work, long nanos) {
    // Each request is charged a minimum run time, because very short run times are mostly
    // measurement noise. Without the minimum, the noise would determine how often each caller is
    // served.
    queueFor(work).recordRunTime(Math.max(nanos, dequeueInterval.intervalNanos() / 8));
  }

  /**
   * Releases the permit of an admitted request. Must be called once when the request completes,
   * even if the request is still queued.
   */
  public void release(E work, Outcome outcome, long nowNanos) {
    queueFor(work).release(work, outcome, nowNanos);
    if (outcome == Outcome.SUCCESS && !work.isRetry()) {
      admissionLevel.onCompleted();
    }
  }

  private PriorityClassQueue<E> queueFor(E work) {
    return classQueues.get(work.priorityClass());
  }
}
