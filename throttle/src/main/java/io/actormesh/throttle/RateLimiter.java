package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A rate limiter based on the generic cell rate algorithm ({@link Gcra}). {@link #release} refunds
 * permits only for requests that never started.
 */
public final class RateLimiter implements Limiter {

  /** A rate with the durations that most decisions need, which saves two divisions. */
  private record AppliedRate(Rate rate, long permitNanos, long burstNanos) {

    long nanosOf(long cost) {
      return cost == 1 ? permitNanos : rate.nanosOf(cost);
    }
  }

  private final Supplier<Rate> rate;
  private final RefusalCache refusals;

  /** The theoretical arrival time. If it is in the past, the full burst is available. */
  private final AtomicLong tatNanos;

  /** The rate with which {@link #tatNanos} was computed, or null before the first request. */
  private volatile @Nullable AppliedRate appliedRate;

  /** The permits that the first waiting stream needs, which other requests must not take. */
  private volatile long reservedCost;

  /** Creates a limiter with a constant rate and its full burst available. */
  public RateLimiter(String name, Rate rate, long nowNanos) {
    this(name, () -> rate, nowNanos);
  }

  /**
   * Creates a limiter whose rate can be changed at run time.
   *
   * @param name the name of the limit, which is reported in rejections
   * @param rate supplies the rate for each decision; must be fast
   */
  public RateLimiter(String name, Supplier<Rate> rate, long nowNanos) {
    this.rate = rate;
    this.refusals = new RefusalCache(Reason.RATE, name);
    this.tatNanos = new AtomicLong(nowNanos);
  }

  @Override
  public Decision tryAcquire(Work work, long nowNanos) {
    return tryAcquire(work.cost(), reservedCost, nowNanos);
  }

  /** Tries to acquire {@code cost} permits while leaving {@code reserved} permits available. */
  Decision tryAcquire(long cost, long reserved, long nowNanos) {
    AppliedRate current = currentRate(nowNanos);
    long costNanos = current.nanosOf(cost);
    long reservedNanos = reserved == 0 ? 0 : current.nanosOf(reserved);
    while (true) {
      long tat = tatNanos.get();
      long debt = Gcra.debt(tat, nowNanos);
      long waitNanos = Gcra.waitNanos(debt + reservedNanos, costNanos, current.burstNanos);
      if (waitNanos > 0) {
        return refusals.of(current.rate.permits(), waitNanos);
      }
      if (tatNanos.compareAndSet(tat, nowNanos + debt + costNanos)) {
        return Decision.ADMITTED;
      }
    }
  }

  /** Treats permits that were acquired with an outdated time as if they had been acquired now. */
  void postdate(long cost, long nowNanos) {
    var unused =
        tatNanos.accumulateAndGet(nowNanos + currentRate(nowNanos).nanosOf(cost), Math::max);
  }

  long burst() {
    return rate.get().burst();
  }

  /** Reserves permits for a waiting stream, replacing the previous reservation. */
  void reserve(long cost) {
    reservedCost = cost;
  }

  /** Returns the earliest time at which the permits are available, which may be in the past. */
  long dueNanos(long cost, long nowNanos) {
    AppliedRate current = currentRate(nowNanos);
    return tatNanos.get() + Gcra.waitNanos(0, current.nanosOf(cost), current.burstNanos);
  }

  // Rates are compared by identity because the supplier returns a new instance only on
  // reconfiguration.
  @SuppressWarnings("ReferenceEquality")
  private AppliedRate currentRate(long nowNanos) {
    Rate current = rate.get();
    AppliedRate applied = appliedRate;
    return applied != null && applied.rate == current ? applied : applyRate(current, nowNanos);
  }

  private synchronized AppliedRate applyRate(Rate next, long nowNanos) {
    AppliedRate previous = appliedRate;
    AppliedRate applied = new AppliedRate(next, next.nanosOf(1), next.nanosOf(next.burst()));
    appliedRate = applied;
    if (previous != null && !next.equals(previous.rate)) {
      var unused =
          tatNanos.updateAndGet(
              tat ->
                  tat <= nowNanos
                      ? tat
                      : nowNanos + Gcra.rescaleDebt(tat - nowNanos, previous.rate, next));
    }
    return applied;
  }

  /**
   * Does nothing, because requests that exceed the limit in shadow mode must not consume permits.
   * If they did, the limiter would report every request as rejected for as long as the request rate
   * exceeded the limit.
   */
  @Override
  public void admitAnyway(Work work, long nowNanos) {}

  @Override
  public void release(Work work, Outcome outcome, long startedNanos, long nowNanos) {
    if (outcome == Outcome.UNUSED) {
      tatNanos.addAndGet(-rate.get().nanosOf(work.cost()));
      if (reservedCost != 0) {
        PermitQueues.onRelease(this, 0);
      }
    }
  }

  @Override
  public String name() {
    return refusals.limit();
  }

  /** Returns the number of permits that may be used in one {@link Rate#period()}. */
  @Override
  public long limit() {
    return rate.get().permits();
  }

  @Override
  public int inFlight() {
    return 0;
  }
}
