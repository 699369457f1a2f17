package io.actormesh.throttle.simulation;

import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.RetryBudget;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates callers that retry a request when it is rejected or times out. Each attempt has the
 * full timeout. The backoff is random and starts at up to 25 ms, like the mesh's default.
 */
final class Retries {

  private static final long BACKOFF = 25 * Simulation.MILLI;

  private record Retry(long time, int attempt) {}

  private final int maxAttempts;
  private final @Nullable RetryBudget budget;
  private final Random random;

  /** The attempts whose deadline has not passed, in the order of their deadlines. */
  private final ArrayDeque<Request> sent = new ArrayDeque<>();

  private final PriorityQueue<Retry> scheduled =
      new PriorityQueue<>(Comparator.comparingLong(Retry::time));

  /**
   * Creates the callers.
   *
   * @param budget the retry budget, or null if only {@code maxAttempts} limits retries
   */
  Retries(int maxAttempts, @Nullable RetryBudget budget, long seed) {
    this.maxAttempts = maxAttempts;
    this.budget = budget;
    this.random = new Random(seed);
  }

  void onSent(Request request) {
    if (maxAttempts > 1) {
      sent.add(request);
    }
  }

  void onCompleted(Request request, long now) {
    if (!request.settled && budget != null) {
      budget.recordReply(now);
    }
    request.settled = true;
  }

  /** Schedules a retry, if one is allowed, for an attempt that was rejected or timed out. */
  void onRejected(Request request, long now) {
    if (!request.settled
        && request.attempt < maxAttempts
        && (budget == null || budget.tryWithdraw(BudgetSettings.DEFAULTS, now))) {
      long delay = random.nextLong(BACKOFF << (request.attempt - 1));
      scheduled.add(new Retry(now + delay, request.attempt + 1));
    }
    request.settled = true;
  }

  /** Returns the time of the next timeout or retry, or {@link Long#MAX_VALUE} if there is none. */
  long nextEventTime() {
    return Math.min(
        sent.isEmpty() ? Long.MAX_VALUE : sent.element().deadline,
        scheduled.isEmpty() ? Long.MAX_VALUE : scheduled.element().time());
  }

  /** Handles the next timeout, or passes the attempt number of the next retry to {@code send}. */
  void onNextEvent(IntConsumer send) {
    long now = nextEventTime();
    if (!sent.isEmpty() && sent.element().deadline == now) {
      onRejected(sent.remove(), now);
    } else {
      send.accept(scheduled.remove().attempt());
    }
  }
}
