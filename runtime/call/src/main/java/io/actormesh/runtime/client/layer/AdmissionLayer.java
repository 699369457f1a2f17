package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.call.CallGuard;
import io.actormesh.runtime.call.CallGuard.Denial;
import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.client.CallLayer.NextLayer;
import io.actormesh.runtime.client.ExternalThrottle;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import org.jspecify.annotations.Nullable;

/** The layer that rejects a call locally if it exceeds a caller-side limit. */
final class AdmissionLayer implements CallLayer {

  private final Ticker ticker;

  AdmissionLayer(Ticker ticker) {
    this.ticker = ticker;
  }

  @Override
  public void enter(Call<?> call, NextLayer onward) {
    Denial denial = denial(call);
    if (denial != null) {
      call.fail(failure(call, denial));
      return;
    }
    Refused rejection = call.target.limits().tryAcquire(call);
    if (rejection == null) {
      onward.forward(call);
    } else {
      FailureDetail detail =
          call.detail(
              code(rejection),
              Started.NO,
              message(rejection, call.target.limits().holderOf(rejection)),
              rejection.retryAfter());
      call.fail(call.failure(detail.by(limit(rejection))));
    }
  }

  private static MeshFailure failure(Call<?> call, Denial denial) {
    FailureDetail detail = call.detail(denial.code(), Started.NO, denial.message(), null);
    MeshFailure failure = call.failure(denial.limit() == null ? detail : detail.by(denial.limit()));
    return denial.fix() == null ? failure : failure.withAdvice(denial.fix(), null);
  }

  private static @Nullable Denial denial(Call<?> call) {
    NestedCalls siblings = call.parentContext == null ? null : call.parentContext.nestedCalls();
    CallGuard guard = siblings == null ? null : siblings.guard();
    Denial denial =
        guard == null
            ? null
            : guard.denial(
                call.target.key().service(),
                call.target.key().operation(),
                call.target.contractOperation() == null,
                call.message,
                call.given.entityKey());
    if (denial != null) {
      return denial;
    }
    String reason = call.target.protocol().denial(call);
    return reason == null ? null : new Denial(FailureCode.FORBIDDEN, reason);
  }

  private static LimitReached limit(Refused rejection) {
    boolean rate = rejection.reason() == Reason.RATE;
    return new LimitReached(rejection.limit(), rejection.value(), rate);
  }

  private static FailureCode code(Refused rejection) {
    return switch (rejection.reason()) {
      case RATE, CALLER_IN_FLIGHT -> FailureCode.RATE_LIMIT;
      case IN_FLIGHT -> FailureCode.CALLER_LIMIT;
      case OVERLOAD -> FailureCode.OVERLOADED;
    };
  }

  private static String message(Refused rejection, String holder) {
    return switch (rejection.reason()) {
      case RATE ->
          "Rate limit of "
              + rejection.value()
              + (rejection.limit().equals(CallerBytes.NAME) ? " bytes" : " calls")
              + " per second exceeded ("
              + rejection.limit()
              + ").";
      case IN_FLIGHT ->
          "This node has reached its limit of "
              + rejection.value()
              + " in-flight calls to the service ("
              + rejection.limit()
              + ")"
              + holder
              + ".";
      case CALLER_IN_FLIGHT ->
          "Concurrency limit of " + rejection.value() + " exceeded (" + rejection.limit() + ").";
      case OVERLOAD ->
          rejection.limit().equals(ExternalThrottle.NAME)
              ? "The service is rejecting most calls, so only "
                  + rejection.value()
                  + "% of calls are sent ("
                  + rejection.limit()
                  + ")."
              : "The service is overloaded, so the call was rejected before it was sent.";
    };
  }

  @Override
  public void leave(Call<?> call) {
    // This method runs only for admitted calls, because a layer is notified only of calls that it
    // has forwarded.
    call.target.limits().release(call, ticker.nowNanos());
  }
}
