package io.actormesh.runtime.client;

import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Divides a service's retry budget, so that the retries of one failing operation or key leave some
 * for the others. A retry holds its share for as long as it counts in the budget. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class RetryShares {
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(11);

  private record Retry(Share share, long nanos) {}

  private final Queue<Retry> recent = new ConcurrentLinkedQueue<>();
  private final SharedLimit shares;
  private volatile long budget;
  private volatile boolean defaultBudget;

  RetryShares(Consumer<LimitHolder> holders) {
    shares = new SharedLimit("retry.budget", () -> budget, () -> defaultBudget, holders);
  }

  /** Withdraws a retry from the service's budget, unless that exceeds the share of the call. */
  public boolean tryWithdraw(Call<?> call, long nowNanos) {
    expire(nowNanos);
    RetryBudget retries = call.target.retries();
    BudgetSettings settings = call.service.retryBudget();
    defaultBudget = settings.equals(BudgetSettings.DEFAULTS);
    budget = shares.used() + retries.available(settings, nowNanos);
    Share share = shares.tryAcquire(call, 1, nowNanos);
    if (share == null) {
      retries.recordRefusal();
      return false;
    }
    if (!retries.tryWithdraw(settings, nowNanos)) {
      share.release(1);
      return false;
    }
    recent.add(new Retry(share, nowNanos));
    return true;
  }

  /** Returns a clause that names the largest holder; see {@link SharedLimit#reportRejection}. */
  public String reportRejection(long nowNanos) {
    expire(nowNanos);
    return shares.reportRejection(nowNanos);
  }

  private void expire(long nowNanos) {
    for (Retry oldest = recent.peek();
        oldest != null && nowNanos - oldest.nanos() >= WINDOW_NANOS;
        oldest = recent.peek()) {
      if (recent.remove(oldest)) {
        oldest.share().release(1);
      }
    }
  }
}
