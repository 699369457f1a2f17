package io.actormesh.runtime.memory;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A memory budget for requests and calls, which reserve memory in advance and are rejected if it is
 * not available. Thread-safe.
 *
 * <p>A reservation that exceeds the budget is still granted if all other reservations total at most
 * one eighth of the budget. Otherwise a message that is within the configured size limit but larger
 * than the budget could never be served.
 */
public final class MemoryBudget {

  /** The fraction of the budget up to which total usage may grow when a reservation is granted. */
  public enum Ceiling {
    /**
     * Half of the budget. Applies when a large request starts, so that memory remains for the
     * requests in progress to finish.
     */
    HALF(4),
    /**
     * Seven eighths of the budget. Applies to large messages, so that memory remains for small
     * messages.
     */
    LARGE(7),
    /** The whole budget. Applies to small messages. */
    FULL(8);

    private final int eighths;

    Ceiling(int eighths) {
      this.eighths = eighths;
    }
  }

  private final String name;
  private final long limit;
  private final SharedLimit shares;
  private final Ticker ticker;
  private final LongAccumulator peak = new LongAccumulator(Math::max, 0);
  private final LongAdder rejections = new LongAdder();
  private final AtomicReference<@Nullable Claimant> overdrawing = new AtomicReference<>();

  public MemoryBudget(String name, long limit, Ticker ticker, Consumer<LimitHolder> listener) {
    this.shares = new SharedLimit("memory." + name, limit, true, listener);
    this.ticker = ticker;
    this.name = name;
    this.limit = limit;
  }

  public String name() {
    return name;
  }

  public long limit() {
    return limit;
  }

  /**
   * Reserves bytes if the claimant's share of the given ceiling allows it.
   *
   * @param held the number of bytes that the same request has already reserved
   * @return the share with which to release the bytes, or null if they were not reserved
   */
  public @Nullable Share tryReserve(Claimant claimant, long bytes, long held, Ceiling ceiling) {
    Share share = acquire(claimant, bytes, held, ceiling);
    if (share == null) {
      rejections.increment();
    }
    return share;
  }

  /**
   * Reserves bytes like {@link #tryReserve}, for work that waits if they are not available. One
   * claimant at a time may exceed the budget until it calls {@link #endOverdraft}, because
   * claimants that wait for each other's memory would otherwise deadlock.
   */
  public @Nullable Share tryReserveOrOverdraw(
      Claimant claimant, long bytes, long held, Ceiling ceiling) {
    Share share = acquire(claimant, bytes, held, ceiling);
    if (share == null
        && (overdrawing.compareAndSet(null, claimant) || claimant.equals(overdrawing.get()))) {
      share = shares.tryAcquireOversized(claimant, bytes, limit + held);
      if (share == null) {
        endOverdraft(claimant);
      }
      peak.accumulate(shares.used());
    }
    return share;
  }

  /** Lets another claimant exceed the budget, if the given one has been allowed to. */
  public void endOverdraft(Claimant claimant) {
    if (claimant.equals(overdrawing.get())) {
      overdrawing.set(null);
    }
  }

  private @Nullable Share acquire(Claimant claimant, long bytes, long held, Ceiling ceiling) {
    long eighth = limit / 8;
    Share share = shares.tryAcquire(claimant, bytes, eighth * ceiling.eighths, 0);
    if (share == null) {
      share = shares.tryAcquireOversized(claimant, bytes, eighth + held);
    }
    if (share != null) {
      peak.accumulate(shares.used());
    }
    return share;
  }

  /** Returns a clause that names the largest holder; see {@link SharedLimit#reportRejection}. */
  public String reportRejection() {
    return shares.reportRejection(ticker.nowNanos());
  }

  public MemoryUsage usage() {
    return new MemoryUsage(name, limit, shares.used(), peak.get(), rejections.sum());
  }
}
