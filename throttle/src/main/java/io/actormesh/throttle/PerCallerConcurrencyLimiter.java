package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A concurrency limiter that applies a separate limit to each caller, using at most 550 KiB of
 * memory for any number of callers.
 *
 * <p>The counts are stored in a count-min sketch: each caller hashes to 4 of 65,536 counters, and
 * the smallest counter is the estimate. The estimate is too high only if other callers use all 4
 * counters. With 1,000 active callers, this affects about 1 caller in 70,000.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PerCallerConcurrencyLimiter implements PerCallerLimiter {

  /** The retry-after hint that is used until the first request completes. */
  private static final long INITIAL_RETRY_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final IntSupplier limit;
  private final RefusalCache refusals;
  private final SketchTable counters = new SketchTable();
  private final LongAdder totalInFlight = new LongAdder();

  /**
   * The latency of the most recently completed request, used as the retry-after hint.
   * Unsynchronized, because a stale value is harmless.
   */
  private long lastLatencyNanos = INITIAL_RETRY_AFTER_NANOS;

  /** Whether a stream has ever waited for a permit. */
  private volatile boolean reportReleases;

  /**
   * Creates a limiter with no requests in flight.
   *
   * @param name the name of the limit, which is reported in rejections
   * @param limit supplies the per-caller limit for each decision; must be fast and return at least
   *     1
   */
  public PerCallerConcurrencyLimiter(String name, IntSupplier limit) {
    this.limit = limit;
    this.refusals = new RefusalCache(Reason.CALLER_IN_FLIGHT, name);
  }

  @Override
  public Decision tryAcquire(int caller, long cost, long nowNanos) {
    // The counters are incremented optimistically, as in ConcurrencyLimiter, so a request close to
    // the limit may be rejected unnecessarily.
    int maxInFlight = limit.getAsInt();
    add(caller, 1);
    if (estimateInFlight(caller) <= maxInFlight) {
      totalInFlight.increment();
      return Decision.ADMITTED;
    }
    add(caller, -1);
    return refusals.of(maxInFlight, lastLatencyNanos);
  }

  @Override
  public void admitAnyway(int caller, long nowNanos) {
    add(caller, 1);
    totalInFlight.increment();
  }

  @Override
  public void release(int caller, long cost, Outcome outcome, long startedNanos, long nowNanos) {
    add(caller, -1);
    totalInFlight.decrement();
    if (outcome != Outcome.UNUSED) {
      lastLatencyNanos = nowNanos - startedNanos;
    }
    if (reportReleases) {
      PermitQueues.onRelease(this, caller);
    }
  }

  /** Makes each later release wake a waiting stream of the same caller. */
  void reportReleases() {
    reportReleases = true;
  }

  private void add(int caller, int delta) {
    long slots = SketchSlots.of(caller);
    for (int i = 0; i < SketchSlots.SLOTS_PER_CALLER; i++) {
      counters.add(SketchSlots.slot(slots, i), delta);
    }
  }

  /**
   * Returns the caller's estimated number of requests in flight. Must be called after all of the
   * caller's counters have been incremented, so that the last of several concurrent threads sees
   * every increment.
   */
  private long estimateInFlight(int caller) {
    long slots = SketchSlots.of(caller);
    long estimate = Long.MAX_VALUE;
    for (int i = 0; i < SketchSlots.SLOTS_PER_CALLER; i++) {
      estimate = Math.min(estimate, counters.get(SketchSlots.slot(slots, i)));
    }
    return estimate;
  }

  @Override
  public String name() {
    return refusals.limit();
  }

  /** Returns the maximum number of concurrent requests per caller. */
  @Override
  public long limit() {
    return limit.getAsInt();
  }

  /** Returns the total number of requests in flight across all callers. */
  @Override
  public int inFlight() {
    return totalInFlight.intValue();
  }
}
