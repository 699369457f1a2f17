package io.actormesh.runtime.memory;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the bytes that one connection or stream has buffered, and charges them to a {@link
 * BufferBudget}. Thread-safe.
 *
 * <p>The charge is rounded down to a multiple of {@link #UNIT}, so small requests never update the
 * budget, which all connections share.
 */
public final class BufferAccount {

  static final int UNIT = 4096;

  /**
   * The minimum stall time that is used in an eviction score. It ensures that accounts that are not
   * stalled are ranked by size.
   */
  private static final long MIN_AGE_NANOS = 10_000_000;

  private final BufferBudget budget;
  private final @Nullable Runnable onEviction;

  /** The actions that free buffers on eviction, or null if none was ever registered. */
  private @Nullable List<Runnable> releaseActions;

  private long bufferedBytes;

  /**
   * The number of bytes charged to the budget: the buffered bytes, rounded down to a multiple of
   * {@link #UNIT}.
   */
  private long chargedBytes;

  /**
   * The number of bytes that must still be released before the account is considered to have made
   * progress, which resets its stall time.
   */
  private long backlog;

  private long progressNanos;
  private long evictedBytes;
  private volatile boolean closed;
  private volatile boolean evicted;

  BufferAccount(BufferBudget budget, @Nullable Runnable onEviction) {
    this.budget = budget;
    this.onEviction = onEviction;
  }

  public BufferBudget budget() {
    return budget;
  }

  /**
   * Creates a claim, which lets the owner of a buffer report the buffer's current size instead of
   * each change in size.
   */
  public BufferClaim newClaim() {
    return new BufferClaim(this);
  }

  /**
   * Adds bytes to this account, or subtracts them if the number is negative. If the budget is then
   * exceeded, accounts are evicted, possibly including this one.
   */
  public void add(long bytes) {
    if (update(bytes)) {
      var unused = budget.enforce(this);
    }
  }

  /**
   * Adds bytes to this account if they fit in the budget, evicting other accounts if necessary.
   * Returns whether the bytes were added.
   */
  public boolean tryAdd(long bytes) {
    if (!update(bytes) || budget.enforce(this)) {
      return true;
    }
    add(-bytes);
    budget.countRejection();
    return false;
  }

  /** Returns whether the account has been evicted or closed. */
  public boolean isClosed() {
    return closed;
  }

  boolean isEvicted() {
    return evicted;
  }

  synchronized void addReleaseAction(Runnable action) {
    if (releaseActions == null) {
      releaseActions = new ArrayList<>(1);
    }
    releaseActions.add(action);
  }

  synchronized void removeReleaseAction(Runnable action) {
    if (releaseActions != null) {
      releaseActions.remove(action);
    }
  }

  /** Returns all of this account's bytes to the budget. Later changes are ignored. */
  public synchronized void close() {
    closed = true;
    setChargedBytes(0);
    if (evictedBytes > 0) {
      budget.addPendingRelease(-evictedBytes);
      evictedBytes = 0;
    }
  }

  /**
   * Adds bytes to this account and returns whether the amount charged to the budget has increased.
   */
  private synchronized boolean update(long bytes) {
    if (closed) {
      return false;
    }
    bufferedBytes += bytes;
    backlog += Math.min(0, bytes);
    long before = chargedBytes;
    long after = bufferedBytes - bufferedBytes % UNIT;
    if (after > 0 && (before == 0 || backlog <= 0)) {
      progressNanos = budget.nowNanos();
      backlog = bufferedBytes;
    }
    setChargedBytes(after);
    return after > before;
  }

  private void setChargedBytes(long bytes) {
    if (bytes != chargedBytes) {
      budget.onChargeChanged(onEviction == null ? null : this, chargedBytes, bytes);
      chargedBytes = bytes;
    }
  }

  synchronized long chargedBytes() {
    return chargedBytes;
  }

  synchronized double evictionScore(long nowNanos) {
    return (double) chargedBytes * Math.max(MIN_AGE_NANOS, nowNanos - progressNanos);
  }

  /**
   * Evicts this account and notifies its owner. Returns false if the account is closed, pinned or
   * has no bytes charged to the budget.
   */
  boolean evict() {
    List<Runnable> actions;
    synchronized (this) {
      if (closed || onEviction == null || chargedBytes == 0) {
        return false;
      }
      closed = true;
      evicted = true;
      evictedBytes = chargedBytes;
      budget.addPendingRelease(evictedBytes);
      setChargedBytes(0);
      actions = releaseActions == null ? List.of() : List.copyOf(releaseActions);
    }
    actions.forEach(Runnable::run);
    onEviction.run();
    return true;
  }
}
