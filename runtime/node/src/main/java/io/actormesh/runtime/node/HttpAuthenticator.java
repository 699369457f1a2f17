package io.actormesh.runtime.node;

import io.actormesh.runtime.ingress.HttpCaller;
import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The application's authentication of HTTP and gRPC requests. Access rules, limits per caller,
 * idempotency keys and services use its result.
 */
@FunctionalInterface
public interface HttpAuthenticator {

  /**
   * Identifies the caller of a request. This method runs concurrently, and may block.
   *
   * <p>A {@link SecurityException}, thrown or as the stage's failure, rejects the request with 401.
   * Any other failure, or no result within 5 seconds, rejects it with 503.
   *
   * @param headers the request's headers. They omit the cookies of a write or a WebSocket from
   *     another origin, unless CORS allows them
   * @param clients the node's clients, for example to look up a session
   * @return the caller, or empty to leave the request to the configured API keys and JWTs, without
   *     which it is anonymous
   */
  CompletionStage<Optional<HttpCaller>> authenticate(HttpHeaders headers, ServiceClients clients);
}
