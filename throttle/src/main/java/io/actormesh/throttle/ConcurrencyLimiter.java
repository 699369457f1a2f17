package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A limiter that restricts the number of concurrent requests to a {@link Limit}.
 *
 * <p>{@linkplain Work#expendable Expendable} requests may use only three quarters of the limit. The
 * rest is reserved for other requests.
 */
public final class ConcurrencyLimiter implements Limiter {

  /** The retry-after hint that is used until the first request completes. */
  private static final long INITIAL_RETRY_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Limit limit;
  private final RefusalCache refusals;
  private final AtomicInteger inFlight = new AtomicInteger();

  /**
   * The approximate number of requests in flight, excluding those admitted above the limit by
   * {@link #tryExceed}. It exceeds the limit for a while after the limit has been lowered.
   * Unsynchronized, because every admission overwrites the value.
   */
  private int admittedWithinLimit;

  /**
   * The latency of the most recently completed request, used as the retry-after hint.
   * Unsynchronized, because a stale value is harmless.
   */
  private long lastLatencyNanos = INITIAL_RETRY_AFTER_NANOS;

  /** Whether a stream waits for a permit. */
  private volatile boolean reportReleases;

  /**
   * Creates a limiter with no requests in flight.
   *
   * @param name the name of the limit, which is reported in rejections
   */
  public ConcurrencyLimiter(String name, Limit limit) {
    this.limit = limit;
    this.refusals = new RefusalCache(Reason.IN_FLIGHT, name);
  }

  @Override
  public Decision tryAcquire(Work work, long nowNanos) {
    // The counter is incremented optimistically, so the common case needs one atomic addition.
    // Other threads briefly see the increment of a rejected request, so the limiter may reject a
    // request unnecessarily but never exceeds the limit.
    int maxInFlight = limit.value();
    int current = inFlight.incrementAndGet();
    int effectiveLimit = work.expendable() ? forAll(maxInFlight) : maxInFlight;
    if (current <= effectiveLimit) {
      admittedWithinLimit = current;
      if (current == 1) {
        limit.begun(nowNanos);
      }
      return Decision.ADMITTED;
    }
    inFlight.decrementAndGet();
    return refusals.of(effectiveLimit, lastLatencyNanos);
  }

  /**
   * Tries to admit a request that {@link #tryAcquire} has rejected, by allowing a few additional
   * requests above the limit. If the limit was recently lowered and more requests than the new
   * limit are still in flight, the additional requests are allowed on top of those.
   *
   * @param headroom the maximum number of additional requests; if zero or negative, the request is
   *     rejected
   */
  public boolean tryExceed(int headroom) {
    if (headroom <= 0) {
      return false;
    }
    int maxInFlight = Math.max(limit.value(), admittedWithinLimit);
    if (inFlight.incrementAndGet() <= maxInFlight + headroom) {
      // Each completed request decrements admittedWithinLimit, and the new request takes its place.
      // Without this assignment, the count would keep falling while all new requests are admitted
      // through this method.
      admittedWithinLimit = maxInFlight;
      return true;
    }
    inFlight.decrementAndGet();
    return false;
  }

  /**
   * Returns the part of a limit that expendable requests may use. The last quarter is reserved for
   * other requests.
   */
  public static int forAll(int maxInFlight) {
    return maxInFlight - maxInFlight / 4;
  }

  @Override
  public void admitAnyway(Work work, long nowNanos) {
    inFlight.incrementAndGet();
  }

  @Override
  public void release(Work work, Outcome outcome, long startedNanos, long nowNanos) {
    int previousInFlight = inFlight.getAndDecrement();
    if (previousInFlight <= 0) {
      inFlight.incrementAndGet();
      throw new IllegalStateException(name() + ": release() called without a matching acquire");
    }
    admittedWithinLimit--;
    if (outcome != Outcome.UNUSED) {
      lastLatencyNanos = nowNanos - startedNanos;
      limit.ended(work, outcome, nowNanos - startedNanos, previousInFlight, nowNanos);
    }
    if (reportReleases) {
      PermitQueues.onRelease(this, 0);
    }
  }

  /** Sets whether each release wakes a waiting stream. */
  void reportReleases(boolean report) {
    reportReleases = report;
  }

  /** Returns whether the limit is independent of the time and of the requests' latencies. */
  boolean isFixed() {
    return limit instanceof FixedLimit;
  }

  @Override
  public String name() {
    return refusals.limit();
  }

  @Override
  public long limit() {
    return limit.value();
  }

  @Override
  public int inFlight() {
    return inFlight.get();
  }

  /**
   * Returns the number of additional requests that can be admitted, which is zero or negative if
   * the limit is reached.
   */
  public int free() {
    return limit.value() - inFlight.get();
  }
}
