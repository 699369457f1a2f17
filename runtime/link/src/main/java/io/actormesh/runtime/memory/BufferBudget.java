package io.actormesh.runtime.memory;

import io.actormesh.runtime.call.Ticker;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A memory budget for buffers. Their bytes are already allocated when they are reported, so the
 * budget is enforced by evicting accounts, each of which represents one connection or stream.
 * Thread-safe.
 *
 * <p>When the budget is exceeded, accounts are evicted until usage drops to seven eighths of the
 * limit. The account with the highest score is evicted first. The score is the account's size
 * multiplied by the time for which it has been stalled, so a stalled reader is evicted before a
 * fast reader with a larger buffer. The last remaining account is never evicted, because the
 * settings may allow a single message that is larger than the budget.
 */
public final class BufferBudget {

  private final String name;
  private final long limit;
  private final Ticker ticker;

  /** The accounts that can be evicted and hold at least {@link BufferAccount#UNIT} bytes. */
  private final Set<BufferAccount> evictableAccounts = ConcurrentHashMap.newKeySet();

  private final AtomicLong used = new AtomicLong();

  /** The total size of evicted accounts whose owners have not yet freed their buffers. */
  private final AtomicLong pendingReleaseBytes = new AtomicLong();

  private final LongAccumulator peak = new LongAccumulator(Math::max, 0);
  private final LongAdder evictions = new LongAdder();

  public BufferBudget(String name, long limit, Ticker ticker) {
    this.name = name;
    this.limit = limit;
    this.ticker = ticker;
  }

  public String name() {
    return name;
  }

  public long limit() {
    return limit;
  }

  /**
   * Opens an account.
   *
   * @param onEviction runs at most once, on any thread, and must not block; it must arrange for the
   *     buffers to be freed and the account to be closed
   */
  public BufferAccount open(Runnable onEviction) {
    return new BufferAccount(this, onEviction);
  }

  /**
   * Opens an account that is never evicted. Its owner must add bytes with {@link
   * BufferAccount#tryAdd}, which fails if they do not fit.
   */
  public BufferAccount openPinned() {
    return new BufferAccount(this, null);
  }

  /** Returns whether more than half of the budget is in use. */
  public boolean isUnderPressure() {
    return used.get() > limit / 2;
  }

  /** Returns whether evicted accounts still hold so much memory that buffers should not grow. */
  public boolean awaitsEvictions() {
    return pendingReleaseBytes.get() > limit / 8;
  }

  public MemoryUsage usage() {
    return new MemoryUsage(name, limit, used.get(), peak.get(), evictions.sum());
  }

  long nowNanos() {
    return ticker.nowNanos();
  }

  /**
   * Records a change in the number of bytes charged to an account. The caller must hold the
   * account's lock.
   */
  void onChargeChanged(@Nullable BufferAccount evictable, long before, long after) {
    peak.accumulate(used.addAndGet(after - before));
    if (evictable != null && before == 0) {
      evictableAccounts.add(evictable);
    } else if (evictable != null && after == 0) {
      evictableAccounts.remove(evictable);
    }
  }

  void addPendingRelease(long bytes) {
    pendingReleaseBytes.addAndGet(bytes);
  }

  void countRejection() {
    evictions.increment();
  }

  /**
   * Evicts accounts if the budget is exceeded. The caller must not hold any account's lock.
   *
   * @param grown the account that has just grown
   * @return whether usage is within the limit, or {@code grown} is the only account in use
   */
  boolean enforce(BufferAccount grown) {
    if (used.get() > limit) {
      reclaim(grown);
    }
    long total = used.get();
    return total <= limit || total == grown.chargedBytes();
  }

  private synchronized void reclaim(BufferAccount grown) {
    if (used.get() <= limit) {
      return;
    }
    // Earlier evictions have not freed their memory yet, so evicting more accounts would not help.
    // Evict only the account that has just grown.
    if (pendingReleaseBytes.get() > limit) {
      evict(grown);
      return;
    }
    for (BufferAccount account : byEvictionOrder()) {
      long total = used.get();
      if (total <= limit - limit / 8 || total == account.chargedBytes()) {
        return;
      }
      evict(account);
    }
  }

  private List<BufferAccount> byEvictionOrder() {
    // Scores can change during the sort, so take a snapshot of each score first.
    record Candidate(BufferAccount account, double score) {}
    long now = ticker.nowNanos();
    return evictableAccounts.stream()
        .map(account -> new Candidate(account, account.evictionScore(now)))
        .sorted(Comparator.comparingDouble(Candidate::score).reversed())
        .map(Candidate::account)
        .toList();
  }

  private void evict(BufferAccount account) {
    if (account.evict()) {
      evictions.increment();
    }
  }
}
