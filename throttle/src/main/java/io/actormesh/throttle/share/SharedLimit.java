package io.actormesh.throttle.share;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A fixed limit that no service, operation, key or caller can use up. Started work cannot be
 * revoked, so each holder must leave some capacity free, in proportion to what it holds. The
 * largest holder is therefore rejected first, and competing holders converge on equal parts.
 *
 * <ul>
 *   <li>Formula: work is admitted if {@code used + amount + reserve <= limit}, where {@code reserve
 *       = (heldByService + heldByOperation + heldByKeyOrCaller) / 10}.
 *   <li>A default limit is sized to include the reserve, and always keeps it. A configured limit
 *       keeps it only while a competitor has made a request within 10 seconds, so a sole holder
 *       gets exactly the configured value.
 *   <li>The first eighth of a large limit is charged to no holder, so that the usual cost is one
 *       atomic update.
 * </ul>
 *
 * <p>The algorithm is a hierarchical form of dynamic queue length thresholds (Choudhury and Hahne,
 * 1998). Thread-safe.
 */
public final class SharedLimit {
  private static final int RESERVE_DIVISOR = 10;
  private static final int UNATTRIBUTED_DIVISOR = 8;
  private static final int BYSTANDER_DIVISOR = 16;
  private static final int LARGE_LIMIT = 1024;
  private static final long EXPLANATION_TTL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private record Explanation(String text, long nanos) {}

  private final String name;
  private final LongSupplier limit;
  private final BooleanSupplier isDefault;
  private final Consumer<LimitHolder> listener;
  private final Share total = new Share("", null);
  private volatile @Nullable Explanation explanation;

  /** Creates a limit with a constant value. */
  public SharedLimit(String name, long limit, boolean isDefault, Consumer<LimitHolder> listener) {
    this(name, () -> limit, () -> isDefault, listener);
  }

  /**
   * Creates a limit whose value can change at run time.
   *
   * @param isDefault returns whether the current value is a default rather than a configured one
   * @param listener receives the largest holder from {@link #reportRejection}
   */
  public SharedLimit(
      String name, LongSupplier limit, BooleanSupplier isDefault, Consumer<LimitHolder> listener) {
    this.name = name;
    this.limit = limit;
    this.isDefault = isDefault;
    this.listener = listener;
  }

  public String name() {
    return name;
  }

  public long limit() {
    return limit.getAsLong();
  }

  public long used() {
    return total.held.get();
  }

  /** Returns whether the limit is a default rather than a configured value. */
  public boolean isDefault() {
    return isDefault.getAsBoolean();
  }

  /** Acquires an amount. Returns the share with which to release it, or null if it is denied. */
  public @Nullable Share tryAcquire(Claimant claimant, long amount, long nowNanos) {
    return tryAcquire(claimant, amount, limit(), nowNanos);
  }

  /**
   * Acquires an amount for work that may use the limit only up to {@code ceiling}, unless it is a
   * {@linkplain #isBystander bystander}.
   */
  public @Nullable Share tryAcquire(Claimant claimant, long amount, long ceiling, long nowNanos) {
    if (amount == 0) {
      return total;
    }
    while (true) {
      long before = used();
      boolean attributed = isAttributed(before + amount, ceiling);
      long needed = attributed ? before + amount + reserve(claimant, amount, nowNanos) : 0;
      if (needed > ceiling && (needed > limit() || !isBystander(claimant, amount))) {
        return null;
      }
      if (total.held.compareAndSet(before, before + amount)) {
        return attributed ? charge(claimant, amount) : total;
      }
    }
  }

  /**
   * Acquires an amount of any size if the usage is at most {@code maxUsed}. Work that is larger
   * than the limit could otherwise never run.
   */
  public @Nullable Share tryAcquireOversized(Claimant claimant, long amount, long maxUsed) {
    for (long before = used(); before <= maxUsed; before = used()) {
      if (total.held.compareAndSet(before, before + amount)) {
        return charge(claimant, amount);
      }
    }
    return null;
  }

  /**
   * Returns whether the claimant's operation would hold at most a sixteenth of a default limit.
   * Such work is exempt from a lower ceiling, which a single other holder can reach.
   */
  public boolean isBystander(Claimant claimant, long amount) {
    Share service = total.child(claimant.serviceHolder());
    Share operation = service == null ? null : service.child(claimant.operationHolder());
    long held = operation == null ? 0 : operation.held.get();
    return isDefault() && held + amount <= limit() / BYSTANDER_DIVISOR;
  }

  /** Returns whether {@link #tryAcquire} would grant one unit. */
  public boolean admits(Claimant claimant, long nowNanos) {
    return used() + 1 + reserve(claimant, 1, nowNanos) <= limit();
  }

  /** Acquires an amount regardless of the limit, for work that cannot be rejected. */
  public Share acquire(Claimant claimant, long amount) {
    return amount > 0 && isAttributed(total.held.addAndGet(amount), limit())
        ? charge(claimant, amount)
        : total;
  }

  private static boolean isAttributed(long usage, long ceiling) {
    return ceiling < LARGE_LIMIT || usage > ceiling / UNATTRIBUTED_DIVISOR;
  }

  private long reserve(Claimant claimant, long amount, long nowNanos) {
    @Nullable Object[] path = {
      claimant.serviceHolder(), claimant.operationHolder(), claimant.keyOrCaller()
    };
    boolean reserving = isDefault();
    long sum = 0;
    Share share = total;
    for (Object holder : path) {
      if (holder == null) {
        break;
      }
      reserving |= share.recordRequest(holder, nowNanos);
      share = share.child(holder);
      if (share == null) {
        break;
      }
      long held = share.held.get();
      // A holder without any usage may take the last unit.
      sum += reserving && held > 0 ? held + amount : 0;
    }
    return sum / RESERVE_DIVISOR;
  }

  private Share charge(Claimant claimant, long amount) {
    Share operation =
        total.charge(claimant.serviceHolder(), amount).charge(claimant.operationHolder(), amount);
    Object keyOrCaller = claimant.keyOrCaller();
    return keyOrCaller == null ? operation : operation.charge(keyOrCaller, amount);
  }

  /**
   * Reports the largest holder to the listener, and returns a clause that names it, to be appended
   * to an error message. The holders are scanned at most ten times per second.
   */
  public String reportRejection(long nowNanos) {
    Explanation cached = explanation;
    if (cached != null && nowNanos - cached.nanos() < EXPLANATION_TTL_NANOS) {
      return cached.text();
    }
    LimitHolder holder = largestHolder();
    if (holder == null) {
      return "";
    }
    listener.accept(holder);
    String text = "; " + holder.path() + " holds the largest share";
    explanation = new Explanation(text, nowNanos);
    return text;
  }

  private @Nullable LimitHolder largestHolder() {
    Share service = total.largestChild();
    Share operation = service == null ? null : service.largestChild();
    if (service == null || operation == null) {
      return null;
    }
    long held = Math.max(0, operation.held.get());
    Share member = operation.largestChild();
    long heldByMember = member == null ? 0 : member.held.get();
    String key =
        member != null && member.name instanceof String text && heldByMember > held / 2 ? text : "";
    return new LimitHolder(
        name,
        limit(),
        service.name.toString(),
        operation.name.toString(),
        key,
        key.isEmpty() ? held : heldByMember);
  }

  /** Returns the number of holders in memory. */
  int holders() {
    return total.size() - 1;
  }
}
