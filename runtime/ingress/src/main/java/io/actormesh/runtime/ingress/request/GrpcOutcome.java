package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.problem.GrpcResponses;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Determines how a gRPC request is answered and recorded. Its HTTP status is always 200. */
final class GrpcOutcome {

  private GrpcOutcome() {}

  /**
   * Substitutes a trailers-only response for a problem document, and returns the HTTP status under
   * which the request is recorded.
   */
  static int apply(RequestExchange exchange, HttpResponse response) {
    ProblemDetails problem = exchange.grpcProblem;
    if (problem != null && response.status().isFailure()) {

      boolean idempotent =
          exchange.idempotencyKey != null || exchange.route.isIdempotent(exchange.request);
      exchange.substitute = GrpcResponses.trailersOnly(GrpcResponses.trailers(problem, idempotent));
      return response.status().intValue();
    }
    if (exchange.grpcStatus == null) {
      for (HttpHeader header : response.getHeaders()) {
        if (header.is(GrpcHeaders.STATUS)) {
          exchange.grpcStatus = GrpcStatus.parse(header.value());
        }
      }
    }
    GrpcStatus status = exchange.grpcStatus;
    return status == null ? response.status().intValue() : status.httpStatus();
  }
}
