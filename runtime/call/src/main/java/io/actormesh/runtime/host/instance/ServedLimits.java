package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.limit.CallLimiter;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.CallLimit;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the call limits that a service's policy applies on the serving node. Caller-side limits
 * are ignored, because the calling node has already enforced them. This class is thread-safe.
 */
public final class ServedLimits {

  private final AccessGate access;
  private final CallLimiter limiter;

  public ServedLimits(AccessGate access, long nowNanos) {
    this.access = access;
    this.limiter = new CallLimiter(CallLimit.At.SERVICE, nowNanos);
  }

  /**
   * Admits a call and returns null, or returns the rejection if a limit is exceeded. Every admitted
   * call must be passed to {@link #release}.
   */
  @Nullable Refusal tryAcquire(HostedCall<?> call, Throttle throttle, long nowNanos) {
    List<CallLimit> limits = throttle.limits();
    if (!limiter.enforcesAny(limits) || call.isBookkeeping()) {
      return null;
    }
    InboundCall inbound = call.inbound();
    InboundLimitedCall limitedCall =
        new InboundLimitedCall(
            inbound, call.flow(), () -> groupsOfCaller(inbound), limits, nowNanos);
    Refused refused = limiter.enter(limitedCall, limits, throttle.shadow());
    if (refused != null) {
      return RefusalMessages.limitExceeded(refused);
    }
    call.limitedCall(limitedCall);
    return null;
  }

  private Predicate<String> groupsOfCaller(InboundCall call) {
    CallingNode node = call.node();
    return access.groups().apply(node == null ? access.self() : node).orElse(group -> false);
  }

  /**
   * Releases the permits of an admitted call. The outcome is {@code UNUSED} if the call did not
   * run.
   */
  void release(HostedCall<?> call, Outcome outcome, long nowNanos) {
    InboundLimitedCall limitedCall = call.limitedCall();
    if (limitedCall != null) {
      limiter.leave(limitedCall, limitedCall.limits(), outcome, nowNanos);
    }
  }

  /** Returns the statistics of the call limits in the given policy. */
  public List<LimitSnapshot> stats(Throttle throttle) {
    return limiter.stats(throttle.limits()).toList();
  }
}
