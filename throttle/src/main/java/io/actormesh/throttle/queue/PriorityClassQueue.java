package io.actormesh.throttle.queue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one priority class, and the limits of its operations. All operations share the
 * queue, which keeps the requests of each caller in order.
 */
final class PriorityClassQueue<E extends QueuedWork> {
  private static final Duration TARGET = Duration.ofMillis(5);
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final Function<String, OperationLimit> newLimit;
  private final Function<String, OperationLimit> limitFactory;
  private final Map<String, OperationLimit> byOperation = new ConcurrentHashMap<>();
  private final List<OperationLimit> limits = new CopyOnWriteArrayList<>();
  private final FairQueue<E> queue = new FairQueue<>();
  private final StandingQueueDetector standingQueueDetector =
      new StandingQueueDetector(TARGET, INTERVAL);
  private boolean hasStandingQueue;

  PriorityClassQueue(Function<String, OperationLimit> limitFactory) {
    this.limitFactory = limitFactory;
    newLimit =
        operation -> {
          OperationLimit created = limitFactory.apply(operation);
          limits.add(created);
          return created;
        };
  }

  OperationLimit limitOf(String operation) {
    OperationLimit limit = byOperation.get(operation);
    return limit == null ? byOperation.computeIfAbsent(operation, newLimit) : limit;
  }

  boolean isLimited(String operation) {
    OperationLimit limit = byOperation.get(operation);
    return limit != null && limit.value() > 0;
  }

  /** Gives an operation a new limit. The requests in flight are released to the old one. */
  void replaceLimit(String operation) {
    byOperation.computeIfPresent(
        operation,
        (name, old) -> {
          OperationLimit created = limitFactory.apply(name);
          limits.set(limits.indexOf(old), created);
          return created;
        });
  }

  /** Returns the sum of the limits that are in effect. */
  int totalLimit() {
    return limits.stream().mapToInt(OperationLimit::value).sum();
  }

  /** Returns the highest cut. Idle operations are skipped, because only arrivals update a cut. */
  int highestCut() {
    return limits.stream()
        .filter(limit -> limit.limiter.inFlight() > 0)
        .mapToInt(limit -> limit.level.cut())
        .max()
        .orElse(0);
  }

  int waiting() {
    int sum = 0;
    for (int i = 0; i < limits.size(); i++) {
      sum += limits.get(i).waiting();
    }
    return sum;
  }

  /**
   * Activates the limit of an operation if more requests are queued than can complete before their
   * deadlines, and the operation has at least an equal part of them.
   */
  void checkDeadlineCapacity(OperationLimit limit, long maxTimelyRequests) {
    long own = limit.waiting();
    if (own > 0 && own * limits.size() >= maxTimelyRequests) {
      long all = Math.max(own, waiting());
      if (all >= maxTimelyRequests) {
        limit.limitWaiting(maxTimelyRequests * own / all);
      }
    }
  }

  void add(E work) {
    work.limit().queued.incrementAndGet();
    queue.add(work);
  }

  @Nullable E take(boolean newestFirst, DequeueIntervalEstimate dequeueInterval, long nowNanos) {
    E work = newestFirst && hasStandingQueue ? queue.takeNewest() : queue.take();
    if (work != null) {
      work.limit().queued.decrementAndGet();
      long oldest = Math.min(work.arrivedNanos(), queue.oldestArrivedNanos(nowNanos));
      if (!work.ended()) {
        dequeueInterval.onDequeued(oldest, nowNanos);
      }
      work.onTaken(nowNanos - oldest);
      hasStandingQueue = standingQueueDetector.onDequeued(nowNanos - oldest, nowNanos);
    }
    return work;
  }

  /**
   * Removes the oldest request of an operation that has far more requests than its limit allows.
   */
  @Nullable E takeSurplus() {
    for (int i = 0; i < limits.size(); i++) {
      if (limits.get(i).hasSurplus()) {
        E work = queue.takeOldestIf(oldest -> oldest.limit().hasSurplus());
        if (work != null) {
          work.limit().queued.decrementAndGet();
        }
        return work;
      }
    }
    return null;
  }

  void recordRunTime(long nanos) {
    queue.recordRunTime(nanos);
  }
}
