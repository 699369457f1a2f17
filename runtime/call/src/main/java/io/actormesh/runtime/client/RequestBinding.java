package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.context.BindingRules;
import io.actormesh.runtime.context.Continuation;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The source of the parent request for a client's calls.
 *
 * @param rules the node's rules, or null for a client of the runtime, which needs no binding
 * @param request the request, or null if the client is unbound
 * @hidden
 */
@ApiStatus.Internal
public record RequestBinding(@Nullable BindingRules rules, @Nullable MeshRequest request) {
  public static final RequestBinding INTERNAL = new RequestBinding(null, null);

  /** Returns a binding to a request, which must be known. */
  public RequestBinding to(MeshRequest bound) {
    requireNonNull(bound, "request").requireKnown();
    return new RequestBinding(rules, bound);
  }

  /** Throws if this is a client of the application that is not bound. */
  public void require(@Nullable String owner, String target) {
    if (request == null && rules != null) {
      throw rules.unbound(owner, target);
    }
  }

  /** Returns the parent of the calls, or null. */
  public @Nullable CallContext parent() {
    return request == null ? null : request.contextOf(request.origin());
  }

  /**
   * Returns the failure that ends a wait because the bound request has expired or its caller has
   * gone, or null if the wait may continue.
   */
  public @Nullable MeshFailure endOfWait(String service, String operation) {
    RequestOrigin origin = request == null ? null : request.origin();
    if (request == null || origin == null) {
      return null;
    }
    // A late reply lifts the deadline of the parent context, but nobody receives it.
    boolean abandoned = request.isAbandoned();
    CallContext context = abandoned ? origin.context() : requireNonNull(request.contextOf(origin));
    if (context.deadlineNanos() - Ticker.system().nowNanos() <= 0) {
      String message = "The deadline of the request expired during the wait.";
      return new DeadlineExceeded(
          FailureDetail.of(FailureCode.DEADLINE, service, operation, message), Phase.RUNNING);
    }
    return abandoned
        ? MeshFailure.of(
            FailureDetail.of(
                FailureCode.CANCELLED,
                service,
                operation,
                "The caller of the request has stopped waiting."))
        : null;
  }

  /** Returns whether the calls are declared to belong to no request. */
  boolean isNone() {
    return request != null && request.origin() == null;
  }

  /** Returns the binding for a serialized reference. A request is valid only in its own JVM. */
  RequestBinding forOtherNodes() {
    return new RequestBinding(rules, isNone() ? MeshRequest.none() : null);
  }

  /** Returns a hash of the user and the request ID, which makes their actor references unequal. */
  int userHash() {
    CallContext bound = parent();
    return bound == null || bound.identity() == null
        ? 0
        : Objects.hash(bound.identity(), bound.requestId());
  }

  /** Returns the continuation of a call that the current thread makes. */
  Continuation continuation() {
    return Continuation.of(request == null ? null : request.origin());
  }
}
