package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedCall;
import io.actormesh.runtime.call.CallGuard;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.OperationRestrictions;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.InputLimits;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the access rules and the route options of an operation to the calls that the application
 * binds to one request. Thread-safe.
 */
final class BoundCallGuard implements CallGuard {

  private final IngressContext context;
  private final RequestExchange exchange;

  /** The smallest {@code maxBody} of the operations that the request has passed a stream to. */
  private final AtomicLong maxBodyBytes = new AtomicLong(Long.MAX_VALUE);

  private volatile long bodyBytes;

  private BoundCallGuard(IngressContext context, RequestExchange exchange) {
    this.context = context;
    this.exchange = exchange;
  }

  /** Returns the guard of a request, or null if the ingress restricts no call. */
  static @Nullable BoundCallGuard of(IngressContext context, RequestExchange exchange) {
    return context.restrictsBoundCalls() ? new BoundCallGuard(context, exchange) : null;
  }

  @Override
  public @Nullable Denial denial(
      String service,
      String operation,
      boolean external,
      Object message,
      @Nullable String entityKey) {
    AccessRules rules = context.accessRules();
    if (!rules.isEmpty()
        && rules.restrictsHandler(
            new GuardedCall(service, operation, null, false, message, entityKey),
            external,
            exchange.effectiveCaller())) {
      FailureCode code = context.recordDenial(exchange).code();
      return new Denial(
          code,
          "The ingress's access rules deny this operation to the client of the request. Allow the client in actormesh.ingress.access.rules, or make the call with asService().");
    }
    OperationRestrictions<?> restrictions =
        external ? null : context.restrictions(service, operation);
    if (restrictions == null) {
      return null;
    }
    try {
      restrictions.check(message, exchange.request);
      restrictions.maxStreamBytes().ifPresent(this::limitBody);
      return null;
    } catch (InvalidRequestException rejected) {
      ProblemDetails problem = rejected.problem();
      return new Denial(problem.code(), problem.detail(), problem.fix(), problem.limit());
    }
  }

  /** Limits the request's body, because a stream has no size when its call starts. */
  private void limitBody(long limit) {
    if (exchange.request.entity().getContentLengthOption().orElse(0) > limit) {
      throw InputLimits.tooLarge("maxBody", limit);
    }
    maxBodyBytes.accumulateAndGet(limit, Math::min);
    checkBody(bodyBytes);
  }

  /**
   * Records the number of bytes that the route has read from the body.
   *
   * @throws InvalidRequestException if it exceeds the limit of a called operation
   */
  void onBodyRead(long total) {
    bodyBytes = total;
    checkBody(total);
  }

  private void checkBody(long total) {
    long limit = maxBodyBytes.get();
    if (total > limit) {
      throw InputLimits.tooLarge("maxBody", limit);
    }
  }
}
