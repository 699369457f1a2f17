package io.actormesh.throttle.queue;

import io.actormesh.throttle.AdmissionLevel;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.actormesh.throttle.adaptive.StallDetector;
import io.actormesh.throttle.adaptive.SwitchableLimitRule;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The adaptive limit of one operation in one priority class. Operations have separate limits,
 * because they differ in latency and wait for different dependencies. Classes have separate limits,
 * so that an overload of low-priority requests does not reject high-priority requests. Thread-safe.
 *
 * <p>The limit is removed soon after the load falls below it. If dropped requests or a downstream
 * queue caused it, an idle server keeps it longer, because the callers may only have ejected the
 * server temporarily.
 */
final class OperationLimit {
  private static final int UNLIMITED = 1 << 24;

  /**
   * The multiple of the concurrency limit above which queued requests are shed. {@link
   * WeightedFairShares} exceeds the limit by at most 75%, or by 6 requests for a small limit, so
   * this threshold is reached only after the limit has been lowered.
   */
  private static final long SURPLUS_FACTOR = 2;

  private static final long SURPLUS_MARGIN = 5;

  /** The admission level, which all priority classes of the operation share. */
  final AdmissionLevel level;

  final ConcurrencyLimiter limiter;
  final AtomicInteger queued = new AtomicInteger();
  private final AdaptiveLimit limit;
  private final StallDetector stalls;
  private final WeightedFairShares shares = new WeightedFairShares();

  OperationLimit(String name, Supplier<LimitAlgorithm> algorithm, AdmissionLevel level) {
    this.level = level;
    stalls = new StallDetector(new SwitchableLimitRule(algorithm));
    limit = new AdaptiveLimit(stalls, 1, UNLIMITED, UNLIMITED);
    limiter = new ConcurrencyLimiter(name, limit);
  }

  /** Returns the limit, or 0 if none is in effect because no overload has been detected. */
  int value() {
    int value = limit.value();
    return value == UNLIMITED ? 0 : value;
  }

  /** Returns the number of queued requests, capped at the number of requests in flight. */
  int waiting() {
    return Math.min(queued.get(), limiter.inFlight());
  }

  /** Activates the limit, because only {@code maxWaiting} requests can start in time. */
  void limitWaiting(long maxWaiting) {
    // The rule halves its argument, which must not reduce the room for running requests.
    long running = Math.max(0, limiter.inFlight() - waiting() - 1);
    limit.late((int) Math.min(UNLIMITED, maxWaiting + 2 * running));
  }

  /**
   * Reports that callers or another limit are rejecting requests; see {@link AdaptiveLimit#full}.
   */
  void markSaturated() {
    limit.full();
  }

  /** Activates the limit if far more requests are running than can complete in time. */
  void checkStall(long timeoutNanos, long nowNanos) {
    int running = limiter.inFlight() - queued.get();
    if (stalls.isStalled(running, timeoutNanos, nowNanos)) {
      limit.late(running);
    }
  }

  Decision tryAdmit(QueuedWork work, long nowNanos) {
    // Per-caller fair shares are not computed while the concurrency is unlimited.
    return value() == 0
        ? limiter.tryAcquire(QueuedWork.ONE, nowNanos)
        : shares.tryAdmit(limiter, work, nowNanos);
  }

  void release(QueuedWork work, Outcome outcome, long nowNanos) {
    limiter.release(work, outcome, work.arrivedNanos(), nowNanos);
    shares.release(work);
  }

  boolean hasSurplus() {
    return queued.get() > 0
        && limiter.inFlight() > SURPLUS_FACTOR * limiter.limit() + SURPLUS_MARGIN;
  }
}
