package io.actormesh.runtime.node;

import io.actormesh.runtime.ingress.HttpCaller;
import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The application's authentication of HTTP and gRPC requests. Access rules, limits per caller,
 * idempotency keys and services use its result.
 *
 * <p>Requests with the same kind of credentials share 32 of at most 512 threads. To check open
 * streams, the node calls the authenticator again once per minute, for at most eight streams
 * concurrently.
 *
 * <p>A token from one of the locations in {@code ingress.auth.browser} arrives as {@code
 * Authorization: Bearer}. Hash a token before you use it as an entity key, whose length is limited.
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
