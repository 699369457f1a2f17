package io.actormesh.throttle;

import io.actormesh.throttle.Decision.Reason;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A rate limiter that applies a {@link Rate} to each caller ({@link Work#flow}), using at most 550
 * KiB of memory for any number of callers.
 *
 * <p>As in a count-min sketch, each caller hashes to 4 of 65,536 slots. Each slot holds a {@link
 * Gcra} theoretical arrival time (TAT), and the caller's TAT is the earliest of its 4 slots. A
 * caller is therefore limited too early only if all 4 of its slots are shared with other active
 * callers. If 1,000 callers reach their rate limits simultaneously, this affects about 1 caller in
 * 70,000.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PerCallerRateLimiter implements PerCallerLimiter {

  private final Supplier<Rate> rate;
  private final RefusalCache refusals;

  /**
   * The theoretical arrival time of each slot, relative to {@link #startNanos}; 0 for unused slots.
   */
  private final SketchTable tatNanos = new SketchTable();

  private final long startNanos;

  /**
   * The rate with which the values in {@link #tatNanos} were computed, or null before the first
   * request.
   */
  private volatile @Nullable Rate appliedRate;

  /**
   * Creates a limiter in which every caller has its full burst available.
   *
   * @param name the name of the limit, which is reported in rejections
   * @param rate supplies the rate for each decision; must be fast
   */
  public PerCallerRateLimiter(String name, Supplier<Rate> rate, long nowNanos) {
    this.rate = rate;
    this.refusals = new RefusalCache(Reason.RATE, name);
    this.startNanos = nowNanos;
  }

  @Override
  public Decision tryAcquire(int caller, long cost, long nowNanos) {
    Rate current = currentRate(nowNanos);
    long burst = current.nanosOf(current.burst());
    long costNanos = current.nanosOf(cost);
    long now = nowNanos - startNanos;
    long slots = SketchSlots.of(caller);
    long waitNanos = charge(slots, costNanos, burst, now);
    return waitNanos > 0 ? refusals.of(current.permits(), waitNanos) : Decision.ADMITTED;
  }

  /**
   * Consumes permits for a cost that is known only after admission, such as the size of a response.
   * This method always succeeds. If the cost exceeds the caller's available permits, its later
   * requests are rejected until enough permits have been replenished.
   */
  public void charge(Work work, long nowNanos) {
    long costNanos = currentRate(nowNanos).nanosOf(work.cost());
    long now = nowNanos - startNanos;
    long unused = charge(SketchSlots.of(work.flow()), costNanos, Long.MAX_VALUE, now);
  }

  /**
   * Returns the number of permits that the caller can use immediately. The result is negative if
   * {@link #charge(Work, long)} has consumed more permits than were available.
   */
  public long remaining(Work work, long nowNanos) {
    Rate current = currentRate(nowNanos);
    long debt = Gcra.debt(earliestTat(SketchSlots.of(work.flow())), nowNanos - startNanos);
    return current.permitsIn(current.nanosOf(current.burst()) - debt);
  }

  /** Returns the earliest time at which the request can be admitted, which may be in the past. */
  long dueNanos(Work work, long nowNanos) {
    Rate current = currentRate(nowNanos);
    long tat = startNanos + earliestTat(SketchSlots.of(work.flow()));
    return tat + Gcra.waitNanos(0, current.nanosOf(work.cost()), current.nanosOf(current.burst()));
  }

  /** Returns the current rate. */
  public Rate rate() {
    return rate.get();
  }

  // Rates are compared by identity because the supplier returns a new instance only on
  // reconfiguration.
  @SuppressWarnings("ReferenceEquality")
  private Rate currentRate(long nowNanos) {
    Rate current = rate.get();
    if (current != appliedRate) {
      applyRate(current, nowNanos - startNanos);
    }
    return current;
  }

  private synchronized void applyRate(Rate next, long now) {
    Rate previous = appliedRate;
    appliedRate = next;
    if (previous == null || next.equals(previous)) {
      return;
    }
    for (int slot = 0; slot < SketchSlots.SLOT_COUNT; slot++) {
      long tat = tatNanos.get(slot);
      while (tat > now
          && !tatNanos.compareAndSet(
              slot, tat, now + Gcra.rescaleDebt(tat - now, previous, next))) {
        tat = tatNanos.get(slot);
      }
    }
  }

  /**
   * Tries to acquire permits for a caller. Returns 0 on success, and otherwise the time in
   * nanoseconds until enough permits are available.
   *
   * <p>The caller's state is stored in four counters (slots), which cannot be updated in one atomic
   * step. The slot with the lowest value determines the available permits, so it is updated last,
   * with a compare-and-set. If another thread has changed that slot, this method retries.
   */
  private long charge(long slots, long costNanos, long burst, long now) {
    while (true) {
      long tat = earliestTat(slots);
      long debt = Gcra.debt(tat, now);
      long waitNanos = Gcra.waitNanos(debt, costNanos, burst);
      if (waitNanos > 0) {
        return waitNanos;
      }
      int ownSlot = findSlot(tat, slots);
      long next = now + debt + costNanos;
      if (ownSlot >= 0) {
        raiseOthers(slots, ownSlot, next);
        if (tatNanos.compareAndSet(ownSlot, tat, next)) {
          return 0;
        }
      }
    }
  }

  /**
   * Returns the caller's theoretical arrival time, which is the lowest value in the four slots to
   * which the caller hashes.
   */
  private long earliestTat(long slots) {
    long minTat = Long.MAX_VALUE;
    for (int i = 0; i < SketchSlots.SLOTS_PER_CALLER; i++) {
      minTat = Math.min(minTat, tatNanos.get(SketchSlots.slot(slots, i)));
    }
    return minTat;
  }

  /**
   * Returns the array index of the caller's first slot whose theoretical arrival time is {@code
   * tat}, or -1 after a concurrent update. The search order is fixed, so threads that read the same
   * values compare-and-set the same slot, and only one of them succeeds.
   */
  private int findSlot(long tat, long slots) {
    for (int i = 0; i < SketchSlots.SLOTS_PER_CALLER; i++) {
      int slot = SketchSlots.slot(slots, i);
      if (tatNanos.get(slot) == tat) {
        return slot;
      }
    }
    return -1;
  }

  /**
   * Sets each of the caller's slots except {@code ownSlot} to at least {@code minTat}. Slots with a
   * later time are left unchanged, which minimizes the effect on other callers that hash to them.
   * This is the "conservative update" of count-min sketches.
   */
  private void raiseOthers(long slots, int ownSlot, long minTat) {
    for (int i = 0; i < SketchSlots.SLOTS_PER_CALLER; i++) {
      int slot = SketchSlots.slot(slots, i);
      long current = tatNanos.get(slot);
      while (slot != ownSlot
          && current < minTat
          && !tatNanos.compareAndSet(slot, current, minTat)) {
        current = tatNanos.get(slot);
      }
    }
  }

  /**
   * Does nothing, because requests that exceed the limit in shadow mode must not consume permits.
   * If they did, the limiter would report every request as rejected for as long as the request rate
   * exceeded the limit.
   */
  @Override
  public void admitAnyway(int caller, long nowNanos) {}

  @Override
  public void release(int caller, long cost, Outcome outcome, long startedNanos, long nowNanos) {
    if (outcome == Outcome.UNUSED) {
      refund(SketchSlots.of(caller), rate.get().nanosOf(cost));
    }
  }

  /**
   * Refunds permits to a caller. Each caller hashes to four counters, and only the lowest is
   * reduced, because the others may also contain the usage of other callers.
   */
  private void refund(long slots, long costNanos) {
    while (true) {
      long tat = earliestTat(slots);
      int ownSlot = findSlot(tat, slots);
      if (ownSlot >= 0 && tatNanos.compareAndSet(ownSlot, tat, tat - costNanos)) {
        return;
      }
    }
  }

  @Override
  public String name() {
    return refusals.limit();
  }

  /** Returns the number of permits that each caller may use in one {@link Rate#period()}. */
  @Override
  public long limit() {
    return rate.get().permits();
  }

  @Override
  public int inFlight() {
    return 0;
  }
}
