package io.actormesh.router.resilience;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * A retry budget, which caps the number of retries at a fraction of the replies received from a
 * service, so that retries cannot overload a failing service. All callers on a node share one
 * budget per service. Thread-safe and lock-free.
 *
 * <p>The budget is {@code max(share * replies, perSecond * 10)} retries in a sliding 10-second
 * window. Finagle and Linkerd use the same window but count requests. Because this class counts
 * replies, the budget shrinks to {@code perSecond} within 10 seconds when a service stops
 * responding.
 *
 * <p>Hedges are charged to the same budget, but only while more than half of it is left, so that
 * they cannot prevent retries.
 */
public final class RetryBudget {

  private static final int WINDOW_SECONDS = 10;
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongAdder replies = new LongAdder();
  private final AtomicLong retries = new AtomicLong();
  private final LongAdder grants = new LongAdder();
  private final LongAdder refusals = new LongAdder();
  private final AtomicReference<History> history;

  /** Creates a budget with no recorded replies or retries. */
  public RetryBudget(long nowNanos) {
    long[] zeros = new long[WINDOW_SECONDS + 1];
    history = new AtomicReference<>(new History(nowNanos + SECOND_NANOS, zeros, zeros));
  }

  /** Records a reply from the service. */
  public void recordReply(long nowNanos) {
    // The times are compared by subtraction because the nanosecond clock may overflow.
    if (nowNanos - history().endNanos >= 0) {
      advance(nowNanos);
    }
    replies.increment();
  }

  /** Withdraws one retry from the budget. Returns false if the budget is exhausted. */
  public boolean tryWithdraw(BudgetSettings settings, long nowNanos) {
    History previous = advance(nowNanos);
    boolean granted = tryWithdraw(previous, allowed(settings, previous));
    (granted ? grants : refusals).increment();
    return granted;
  }

  /** Counts a retry that was denied because the rest of the budget is reserved for other calls. */
  public void recordRefusal() {
    refusals.increment();
  }

  /** Withdraws one hedge from the budget. Returns false if half of the budget has been used. */
  public boolean tryWithdrawHedge(BudgetSettings settings, long nowNanos) {
    History previous = advance(nowNanos);
    return tryWithdraw(previous, allowed(settings, previous) / 2);
  }

  private long allowed(BudgetSettings settings, History previous) {
    return settings.maxRetries(replies.sum() - previous.repliesBeforeWindow(), WINDOW_SECONDS);
  }

  private boolean tryWithdraw(History previous, long allowed) {
    long taken = retries.get();
    while (taken - previous.retriesBeforeWindow() < allowed) {
      if (retries.compareAndSet(taken, taken + 1)) {
        return true;
      }
      taken = retries.get();
    }
    return false;
  }

  /** Returns the number of retries that are currently available. */
  public long available(BudgetSettings settings, long nowNanos) {
    History previous = advance(nowNanos);
    return remaining(previous, allowed(settings, previous));
  }

  /** Returns the number of hedges that are currently available. */
  public long availableForHedges(BudgetSettings settings, long nowNanos) {
    History previous = advance(nowNanos);
    return remaining(previous, allowed(settings, previous) / 2);
  }

  private long remaining(History previous, long allowed) {
    return Math.max(0, allowed - (retries.get() - previous.retriesBeforeWindow()));
  }

  /** Returns the total number of granted retries, excluding hedges. */
  public long retries() {
    return grants.sum();
  }

  /** Returns the total number of denied retries. */
  public long refusals() {
    return refusals.sum();
  }

  /**
   * Advances the window to the current second and returns it. If several threads race, only one
   * update takes effect.
   */
  private History advance(long nowNanos) {
    History previous = history();
    if (nowNanos - previous.endNanos < 0) {
      return previous;
    }
    History current = previous.advanceTo(nowNanos, replies.sum(), retries.get());
    return history.compareAndSet(previous, current) ? current : history();
  }

  private History history() {
    return requireNonNull(history.get());
  }

  /**
   * An immutable history of the cumulative reply and retry counts. It has one entry for the start
   * of the current second and one for each of the previous 10 seconds.
   */
  private static final class History {

    private final long endNanos;
    private final long[] replies;
    private final long[] retries;

    History(long endNanos, long[] replies, long[] retries) {
      this.endNanos = endNanos;
      this.replies = replies;
      this.retries = retries;
    }

    History advanceTo(long nowNanos, long replyCount, long retryCount) {
      long elapsedSeconds = (nowNanos - endNanos) / SECOND_NANOS + 1;
      return new History(
          endNanos + elapsedSeconds * SECOND_NANOS,
          shifted(replies, elapsedSeconds, replyCount),
          shifted(retries, elapsedSeconds, retryCount));
    }

    private static long[] shifted(long[] counts, long elapsedSeconds, long currentCount) {
      long[] shifted = new long[counts.length];
      for (int i = 0; i < shifted.length; i++) {
        shifted[i] = i < elapsedSeconds ? currentCount : counts[i - (int) elapsedSeconds];
      }
      return shifted;
    }

    /**
     * Returns the reply count at the start of the window. Replies are counted over the last 9 to 10
     * seconds.
     */
    long repliesBeforeWindow() {
      return replies[WINDOW_SECONDS - 1];
    }

    /**
     * Returns the retry count at the start of the window. Retries are counted over the last 10 to
     * 11 seconds, so that the limit holds for any 10-second period and not only for periods aligned
     * to a second.
     */
    long retriesBeforeWindow() {
      return retries[WINDOW_SECONDS];
    }
  }
}
