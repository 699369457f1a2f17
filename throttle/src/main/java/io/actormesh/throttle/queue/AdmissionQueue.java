package io.actormesh.throttle.queue;

import io.actormesh.throttle.AdmissionLevel;
import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A server's request queue with overload control, which combines priorities, adaptive limits and
 * fair shares.
 *
 * <ul>
 *   <li>There are four priority classes, which are served in strict priority order.
 *   <li>Within a class, callers are served in turn ({@link FairQueue}).
 *   <li>All requests are admitted while the server keeps up. Under overload, each operation of a
 *       class is limited to the concurrency that keeps the server busy and the queueing delay
 *       short. That limit is divided among the callers by weight ({@link Work#weight}).
 *   <li>The limit takes effect immediately if more requests are queued than can complete before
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
  private final Map<String, AdmissionLevel> levels = new ConcurrentHashMap<>();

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
      classQueues.add(
          new PriorityClassQueue<>(
              operation ->
                  new OperationLimit(
                      name,
                      algorithm,
                      levels.computeIfAbsent(operation, any -> new AdmissionLevel()))));
    }
  }

  /**
   * Tries to admit a request to the queue. An admitted request must be released with {@link
   * #release}.
   */
  public Decision tryAdmit(E work, long nowNanos) {
    PriorityClassQueue<E> queue = queueFor(work);
    OperationLimit limit = queue.limitOf(work.operation());
    work.limit = limit;
    long remainingNanos = work.timeLeftNanos(nowNanos);
    if (callerTimeout.recordAndCheckTypical(remainingNanos) && limit.value() == 0) {
      queue.checkDeadlineCapacity(limit, maxTimelyRequests(work, remainingNanos));
      limit.checkStall(remainingNanos, nowNanos);
    }
    Decision decision = limit.tryAdmit(work, nowNanos);
    if (work.isRetry()) {
      return decision;
    }
    if (decision.admitted()) {
      limit.level.onAdmitted(work.priorityClass(), nowNanos);
    } else {
      limit.level.onRejected(work.priorityClass(), nowNanos);
    }
    if (AdmissionLevel.affectsClass(limit.level.cut(), work.priorityClass())) {
      // Callers are shedding requests of this priority class, so the low arrival rate does not mean
      // that the overload has ended. The concurrency limit must stay in effect.
      limit.markSaturated();
    }
    return decision;
  }

  /**
   * Returns the maximum number of requests of the same priority class that may be queued without
   * making the given request miss its deadline.
   */
  private long maxTimelyRequests(E work, long remainingNanos) {
    long intervalNanos = dequeueInterval.intervalNanosFor(remainingNanos);
    if (intervalNanos == 0) {
      return Long.MAX_VALUE;
    }
    long capacity = (long) (MAX_QUEUE_TIME_FRACTION * remainingNanos / intervalNanos);
    for (int priority = 0; priority < work.priorityClass(); priority++) {
      capacity -= classQueues.get(priority).waiting();
    }
    return Math.max(0, capacity);
  }

  /** Returns the sum of the concurrency limits of a priority class, or 0 if none is in effect. */
  public int limit(int priority) {
    return classQueues.get(priority).totalLimit();
  }

  /** Returns the concurrency limit that applies to an admitted request, or 0 if there is none. */
  public int limit(E work) {
    return work.limit().value();
  }

  /** Returns the number of requests that count toward the same limit as the given one. */
  public int inFlight(E work) {
    return work.limit().limiter.inFlight();
  }

  /** Returns the highest {@link AdmissionLevel#cut} of the operations that have requests. */
  public int cut() {
    return classQueues.stream().mapToInt(PriorityClassQueue::highestCut).max().orElse(0);
  }

  /**
   * Returns the number of priority levels that the callers of a request's operation should shed.
   */
  public int cut(QueuedWork work) {
    AdmissionLevel level = work.limit == null ? levels.get(work.operation()) : work.limit.level;
    return level == null ? 0 : level.cut();
  }

  /**
   * Records that a request will be queued although {@link #tryAdmit} rejected it, as happens in
   * shadow mode.
   */
  public void admitAnyway(E work, long nowNanos) {
    work.limit().limiter.admitAnyway(work, nowNanos);
  }

  /**
   * Reports that a request admitted by {@link #tryAdmit} was rejected by another capacity limit.
   * The request must still be released.
   */
  public void markSaturated(E work) {
    work.limit().markSaturated();
  }

  /**
   * Discards the limits that are in effect, because the server's capacity is growing. Returns
   * whether there was one.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean liftLimits() {
    boolean lifted = false;
    for (String operation : List.copyOf(levels.keySet())) {
      if (classQueues.stream().anyMatch(queue -> queue.isLimited(operation))) {
        levels.put(operation, new AdmissionLevel());
        classQueues.forEach(queue -> queue.replaceLimit(operation));
        lifted = true;
      }
    }
    return lifted;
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
   * Removes and returns a request that should be shed, or null if no request needs to be shed. If
   * an operation has far more requests in flight than its current limit, its oldest request is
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
    work.limit().release(work, outcome, nowNanos);
    if (outcome == Outcome.SUCCESS && !work.isRetry()) {
      work.limit().level.onCompleted();
    }
  }

  private PriorityClassQueue<E> queueFor(E work) {
    return classQueues.get(work.priorityClass());
  }
}
