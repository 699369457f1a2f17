package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.runtime.client.WaitingCalls.Waiter;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rule for calls to a singleton or keyed service whose target is moving to another node or
 * being replaced. The target is expected to become available again, so calls wait until their
 * deadline, unless the {@link MajorityCheck} rejects them.
 */
final class RelocationWait implements EndpointWaitRule {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** A node that resumes from a pause rejects calls for one round trip, until it has its lease. */
  private static final long MIN_RESEND_DELAY_NANOS = Duration.ofMillis(30).toNanos();

  private static final long MAX_RESEND_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private final Supplier<Throttle> throttle;
  private final MajorityCheck majority;

  RelocationWait(Supplier<Throttle> throttle, MajorityCheck majority) {
    this.throttle = throttle;
    this.majority = majority;
  }

  @Override
  public boolean shouldWait(Call<?> call, EndpointSet endpoints) {
    return mayBeMoving(call.history.lastFailure());
  }

  /**
   * Returns whether the target may be moving. This is the case if no attempt has failed yet, or if
   * the last failure is one that a move can cause.
   */
  private static boolean mayBeMoving(@Nullable AttemptFailure last) {
    return last == null
        || switch (last.code()) {
          case DRAINING, NO_ROUTE, ENDPOINT_LOST -> true;
          default -> false;
        };
  }

  @Override
  public int maxWaitingCalls() {
    return throttle.get().movingCalls();
  }

  @Override
  public boolean hasAutoLimit() {
    return throttle.get().auto().has(AutoLimits.Setting.MOVING_CALLS);
  }

  @Override
  public boolean canResume(Waiter waiter, EndpointSet endpoints, long now) {
    if (majority.rejects(waiter.call())) {
      // The resumed call fails before its next pick, unless the majority has returned by then.
      return true;
    }
    boolean mayResend = endpoints.version() != waiter.version() || isResendDue(waiter, now);
    for (Endpoint endpoint : endpoints.endpoints()) {
      boolean tried = waiter.call().tried(endpoint);
      if (!waiter.call().target.route().canReach(endpoint, waiter.call())) {
        continue;
      }
      if (endpoint.selectable() ? !tried || mayResend : !tried && endpoint.lastResort()) {
        return true;
      }
    }
    return false;
  }

  /** An attempt in flight at the deadline would hide from the caller that the call has not run. */
  private static boolean isResendDue(Waiter waiter, long now) {
    long delay = resendDelayNanos(waiter.call().history.failed().size());
    return now - waiter.sinceNanos() >= delay && waiter.call().deadlineNanos - now >= delay / 2;
  }

  /**
   * Returns the delay after which a call is resent to an endpoint that rejected it, even if the
   * endpoints have not changed since. The renewal of a lease does not change them, and the registry
   * update for a replaced instance can arrive before the rejection.
   */
  static long resendDelayNanos(int failedAttempts) {
    int doublings = Math.min(Integer.SIZE, Math.max(0, failedAttempts - 1));
    return Math.min(MAX_RESEND_DELAY_NANOS, MIN_RESEND_DELAY_NANOS << doublings);
  }

  @Override
  public void resume(Call<?> call) {
    call.history.clearTried();
  }

  @Override
  public void fail(Call<?> call, EndpointSet endpoints, FailureReason reason) {
    if (reason == FailureReason.QUEUE_FULL) {
      int limit = maxWaitingCalls();
      String message =
          "The limit of "
              + limit
              + " calls waiting for a relocating entity or singleton has been reached"
              + " (throttle.moving-calls)"
              + call.target.waiting().reportRejection()
              + ".";
      call.fail(
          FailureCode.MOVING_LIMIT,
          Started.NO,
          message,
          RETRY_AFTER,
          new LimitReached("throttle.moving-calls", limit, false));
    } else if (majority.lacksMajority()) {
      majority.fail(call);
    } else {
      call.fail(FailureCode.MOVING, Started.NO, describeMove(call, endpoints), RETRY_AFTER);
    }
  }

  /** Returns a failure message with the last rejection and the unavailable endpoints. */
  private static String describeMove(Call<?> call, EndpointSet endpoints) {
    StringBuilder text = new StringBuilder("The target is moving to another node.");
    AttemptFailure last = call.history.lastFailure();
    if (last != null && last.code() == FailureCode.DRAINING) {
      text.append(" Last rejection: ").append(last.message()).append('.');
    }
    for (Endpoint endpoint : endpoints.endpoints()) {
      if (endpoint.exclusion().isEmpty()) {
        continue;
      }
      text.append(' ').append(endpoint.label()).append(": ").append(endpoint.exclusion());
      text.append('.');
    }
    return text.toString();
  }
}
