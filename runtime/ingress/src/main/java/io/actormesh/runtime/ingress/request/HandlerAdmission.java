package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** Applies rate limits and quotas to the requests of plain handlers, which may call no service. */
public final class HandlerAdmission {

  /** The service name under which the handlers' limits are configured. */
  public static final String POLICY = "http-handlers";

  private HandlerAdmission() {}

  /**
   * Admits a request, and returns the task that releases its permits.
   *
   * @throws InvalidRequestException if the request exceeds a limit
   */
  public static Runnable admit(IngressContext context, AttachedRequest request) {
    RequestExchange exchange = request.exchange;
    CallGateway gateway = context.wiring().gateway();
    ClientByteLimit.check(exchange, POLICY, request.priority(), gateway);
    CallOptions options =
        exchange.callOptions(
            null, request.priority(), context.caller, context.wiring().baggage().get());
    try {
      return gateway.admit(POLICY, options, HandlerAdmission::exceeded);
    } finally {
      RemainingQuota quota = gateway.remainingQuota(POLICY, exchange.flow());
      if (quota != null) {
        List<HttpHeader> headers = new ArrayList<>();
        RateLimitFields.add(headers, POLICY, quota);
        headers.forEach(exchange::addResponseHeader);
      }
    }
  }

  private static InvalidRequestException exceeded(Refused rejection) {
    String limit =
        rejection.reason() == Reason.RATE
            ? "Rate limit of " + rejection.value() + " requests per second"
            : "Concurrency limit of " + rejection.value() + " requests";
    return new InvalidRequestException(
        ProblemDetails.of(
                rejection.reason() == Reason.IN_FLIGHT
                    ? FailureCode.CALLER_LIMIT
                    : FailureCode.RATE_LIMIT,
                limit + " exceeded (" + rejection.limit() + ").")
            .withLimit(rejection.limit(), rejection.value())
            .retryAfter(rejection.retryAfter()));
  }
}
