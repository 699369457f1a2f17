package io.actormesh.runtime.client.layer;

import io.actormesh.router.traffic.FaultRule;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The layer that injects the faults configured in the policy's {@code faults} setting or requested
 * by a header. It is omitted if fault injection is disabled.
 */
final class FaultLayer implements CallLayer {

  private final Timers timers;
  private final RandomGenerator random;

  FaultLayer(Timers timers, RandomGenerator random) {
    this.timers = timers;
    this.random = random;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    FaultRule fault = selectFault(call);
    if (fault == null) {
      next.forward(call);
    } else if (fault.delay().isZero()) {
      apply(fault, call, next);
    } else {
      long remainingNanos = call.deadlineNanos - timers.nowNanos();
      Duration delay =
          Duration.ofNanos(Math.max(0, Math.min(remainingNanos, fault.delay().toNanos())));
      timers.schedule(delay, () -> apply(fault, call, next));
    }
  }

  private void apply(FaultRule fault, Call<?> call, NextLayer next) {
    if (call.deadlineNanos - timers.nowNanos() <= 0) {
      DeadlineLayer.expire(call);
    } else if (fault.refuse()) {
      call.fail(
          FailureCode.INJECTED,
          Started.NO,
          "Fault injection rejected the call before it was sent.",
          Duration.ofSeconds(1));
    } else if (!call.isCompleted()) {
      next.forward(call);
    }
  }

  private @Nullable FaultRule selectFault(Call<?> call) {
    String header = call.baggage.get(RequestedFaults.HEADER);
    FaultRule requested =
        header == null
            ? null
            : RequestedFaults.of(header, call.target.key().service(), call.operation());
    return requested == null ? policyFault(call) : requested;
  }

  private @Nullable FaultRule policyFault(Call<?> call) {
    FaultRule fault = call.service.traffic().fault(call);
    return fault != null && random.nextDouble() < fault.share() ? fault : null;
  }
}
