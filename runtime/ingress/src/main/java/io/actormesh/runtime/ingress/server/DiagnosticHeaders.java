package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.client.layer.RequestedFaults;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.PropagatedNames;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RequestHead;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.jspecify.annotations.Nullable;

/**
 * Requires an admin token for requested faults and explanations, unless the client is local. A
 * fault can skip a step of a request, and an explanation reveals the topology of the mesh.
 */
final class DiagnosticHeaders {

  private static final String FAULT_AUTHORIZATION = "Mesh-Fault-Authorization";

  private final IngressWiring wiring;

  DiagnosticHeaders(IngressWiring wiring) {
    this.wiring = wiring;
  }

  /**
   * Authorizes the diagnostic headers of a request.
   *
   * @return null if the request needs no token; otherwise a stage that fails with an {@link
   *     InvalidRequestException} unless the token is valid
   */
  @Nullable CompletionStage<?> authorize(RequestExchange exchange) {
    if (exchange.source.local()) {
      return null;
    }
    // A request for an explanation makes no call, so its fault has no effect.
    if (exchange.head.explain()) {
      return require(
          exchange, RequestHead.EXPLAIN, false, "Explaining a request requires an admin token.");
    }
    return requestsFault(exchange)
        ? require(
            exchange,
            FAULT_AUTHORIZATION,
            true,
            "Injecting a fault requires an admin token that may make changes.")
        : null;
  }

  private boolean requestsFault(RequestExchange exchange) {
    if (exchange.head.baggageHeaders().isEmpty()) {
      return false;
    }
    PropagatedNames names = wiring.baggage().get();
    return names.entries().contains(RequestedFaults.HEADER)
        && exchange.baggage(names).get(RequestedFaults.HEADER) != null;
  }

  private CompletionStage<?> require(
      RequestExchange exchange, String header, boolean write, String problem) {
    String authorization = exchange.request.getHeader(header).map(HttpHeader::value).orElse("");
    return wiring
        .adminTokens()
        .permit(authorization, write)
        .thenAccept(
            permitted -> {
              if (!permitted) {
                throw new InvalidRequestException(
                    ProblemDetails.of(
                            FailureCode.FORBIDDEN,
                            problem + " Send the header " + header + ": Bearer <token>.")
                        .withFix("Send a valid admin token in the header, or remove the header."));
              }
            });
  }
}
