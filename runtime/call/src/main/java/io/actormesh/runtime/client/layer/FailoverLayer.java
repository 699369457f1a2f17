package io.actormesh.runtime.client.layer;

import io.actormesh.router.resilience.Failover;
import io.actormesh.router.resilience.Failover.Evidence;
import io.actormesh.runtime.client.AttemptFailure;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * The layer that retries failed attempts if doing so is safe. Retries prefer other endpoints and
 * are limited by the service's retry budget.
 */
final class FailoverLayer implements CallLayer {

  private static final Set<FailureCode> OVERLOAD_CODES =
      EnumSet.of(FailureCode.OVERLOADED, FailureCode.QUEUE_FULL);

  private final Timers timers;
  private final RandomGenerator random;
  private final Set<Call<?>> backingOff = ConcurrentHashMap.newKeySet();
  private volatile NextLayer nextLayer = call -> {};
  private volatile boolean closed;

  FailoverLayer(Timers timers, RandomGenerator random) {
    this.timers = timers;
    this.random = random;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    if (nextLayer != next) {
      // The next layer is the same for all calls, so the volatile field is written only once.
      nextLayer = next;
    }
    next.forward(call);
  }

  @Override
  public void leave(Call<?> call) {
    call.releasePayload();
  }

  @Override
  public boolean attemptFailed(Call<?> call, CallAttempt<?> attempt, AttemptFailure failure) {
    long now = timers.nowNanos();
    call.history.recordFailure(attempt, failure, now);
    boolean cannotRetry =
        call.isCompleted()
            || call.isArgumentConsumed()
            || call.given.followsAnother()
            || call.deadlineNanos - now <= 0;
    boolean deduplicated = call.idempotency != null && call.idempotency.protectsRetry();
    Failover.Verdict verdict =
        cannotRetry
            ? Failover.Verdict.FAIL
            : call.history.decideRetry(failure.evidence(), call.policy, deduplicated);
    switch (verdict) {
      case FAIL -> call.fail(failure.toFailure(call));
      case REROUTE -> nextLayer.forward(call);
      case RETRY -> {
        if (attempt.hasInjectedFault()) {
          retryInjected(call);
        } else {
          retry(call, failure, now);
        }
      }
    }
    return true;
  }

  /**
   * Makes the endpoints that failed transiently eligible again, and retries the call after a
   * backoff. Returns false if no such endpoint exists.
   */
  @Override
  public boolean endpointsExhausted(Call<?> call) {
    AttemptFailure last = call.history.lastFailure();
    if (last == null || !call.history.clearTransientFailures()) {
      return false;
    }
    if (call.history.hasBackedOff()) {
      nextLayer.forward(call);
    } else {
      retryAfterBackoff(call, last, timers.nowNanos());
    }
    return true;
  }

  /**
   * Retries a seeded fault of the test kit. The retry is not charged to the budget, which later
   * tests share.
   */
  private void retryInjected(Call<?> call) {
    if (call.target.route().isStateful()) {
      // The call would otherwise wait for a change of the registry, which only a real fault causes.
      call.history.clearTried();
    }
    // A backoff would only slow the test down, and could exceed a short deadline.
    call.history.markBackedOff();
    nextLayer.forward(call);
  }

  private void retry(Call<?> call, AttemptFailure failure, long now) {
    if (call.earlierAttempts > 0) {
      // An upstream caller is already retrying. Retrying at every hop would multiply the load.
      failWithoutRetry(call, failure, "the parent call is already a retry");
    } else if (call.history.retries() > 0 && isServiceOverloaded(call, failure, now)) {
      failWithoutRetry(call, failure, "the whole service is overloaded");
    } else if (!tryWithdraw(call, failure, now)) {
      failWithoutRetry(
          call,
          failure,
          "the retry budget is exhausted"
              + call.target.limits().retryShares().reportRejection(now));
    } else if (call.history.countRetry() == 1 && failure.evidence() == Evidence.REFUSED) {
      // Retry immediately, because other endpoints may have capacity and a rejected attempt causes
      // almost no load.
      nextLayer.forward(call);
    } else {
      retryAfterBackoff(call, failure, now);
    }
  }

  /**
   * Returns whether the service as a whole is shedding calls like this one. A retry would then only
   * displace a newly arrived call.
   */
  private static boolean isServiceOverloaded(Call<?> call, AttemptFailure failure, long now) {
    return OVERLOAD_CODES.contains(failure.code())
        && call.target.overload().contributesToOverload(call, call.priority.code(), now);
  }

  /** Charges a retry. A lost endpoint is no operation's fault, so it may use the whole budget. */
  private static boolean tryWithdraw(Call<?> call, AttemptFailure failure, long now) {
    return failure.evidence() == Evidence.MAY_HAVE_RUN
        ? call.target.retries().tryWithdraw(call.service.retryBudget(), now)
        : call.target.limits().retryShares().tryWithdraw(call, now);
  }

  private static void failWithoutRetry(Call<?> call, AttemptFailure failure, String reason) {
    call.fail(failure.withNoRetryReason(reason).toFailure(call));
  }

  /**
   * Retries the call after the server's retry-after delay plus a random backoff, or fails it if the
   * deadline would expire first.
   */
  private void retryAfterBackoff(Call<?> call, AttemptFailure failure, long now) {
    long retryAfterNanos = failure.retryAfter() == null ? 0 : failure.retryAfter().toNanos();
    long delayNanos =
        retryAfterNanos + call.policy.retry().backoffNanos(call.history.retries(), random);
    // An overloaded instance reports its queue time as the retry-after delay, so the retry is
    // expected to wait about that long in the queue as well.
    long expectedQueueNanos = OVERLOAD_CODES.contains(failure.code()) ? retryAfterNanos : 0;
    if (delayNanos + expectedQueueNanos >= call.deadlineNanos - now) {
      failWithoutRetry(
          call, failure, "the deadline would expire before another attempt could complete");
      return;
    }
    call.history.markBackedOff();
    backingOff.add(call);
    timers.schedule(Duration.ofNanos(delayNanos), () -> resume(call));
    if (closed) {
      close();
    }
  }

  private void resume(Call<?> call) {
    if (backingOff.remove(call) && !call.isCompleted()) {
      nextLayer.forward(call);
    }
  }

  @Override
  public void close() {
    closed = true;
    for (Call<?> call : List.copyOf(backingOff)) {
      AttemptFailure last = call.history.lastFailure();
      if (backingOff.remove(call) && last != null) {
        failWithoutRetry(call, last, "this node has stopped");
      }
    }
  }
}
