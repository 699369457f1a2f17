package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.Decision.Refused;
import org.jspecify.annotations.Nullable;

/** Rejects requests from clients that have exceeded the byte rate limit of a service. */
public final class ClientByteLimit {

  private ClientByteLimit() {}

  /**
   * Checks the client's byte rate limit, and stores the client's byte meter in the exchange.
   *
   * @throws InvalidRequestException if the client has exceeded the limit
   */
  public static void check(
      RequestExchange exchange, String service, @Nullable Priority priority, CallGateway gateway) {
    CallerBytes bytes = gateway.callerBytes(service, exchange.flow());
    exchange.callerBytes = bytes;
    if (bytes == null) {
      return;
    }
    Refused rejection = bytes.tryAcquire(priority == null ? Priority.NORMAL : priority);
    if (rejection != null) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.RATE_LIMIT,
                  "Byte rate limit of "
                      + rejection.value()
                      + " bytes per second ("
                      + rejection.limit()
                      + ") exceeded. Both requests and responses count toward the limit.")
              .withLimit(rejection.limit(), rejection.value())
              .retryAfter(rejection.retryAfter()));
    }
  }
}
