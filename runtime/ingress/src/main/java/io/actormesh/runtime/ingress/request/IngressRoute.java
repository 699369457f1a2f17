package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.policy.SessionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a request: an operation of a contract, an external service, a gRPC method, the
 * application's Pekko HTTP routes, a page, or a call from another cluster. The ingress admits,
 * authenticates, authorizes and records all requests in the same way. Must be thread-safe.
 */
public interface IngressRoute {

  /** The route of a request that has not been matched. */
  IngressRoute NONE =
      (context, exchange) -> {
        throw new IllegalStateException("The request has no route");
      };

  /**
   * Serves an authorized request. Must not block, because it runs on the event loop.
   *
   * @return a stage that completes with the result of {@link RequestCompletion} and does not fail.
   *     An exception from this method is reported to the client
   */
  CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange);

  /**
   * Returns the route's name in metrics, logs and spans. The number of labels must be bounded. A
   * route without a label responds immediately, and takes no concurrency permit.
   */
  default @Nullable String label() {
    return null;
  }

  /** Returns the path template for spans, or null if the route has none. */
  default @Nullable String template() {
    return null;
  }

  /** Returns the entity key in the request's path, or null. */
  default @Nullable String entityKey() {
    return null;
  }

  /** Returns whether the route and its {@link #operation} identify the work without the path. */
  default boolean namesOperation() {
    return false;
  }

  /** Returns whether a request body must be JSON. */
  default boolean readsJson() {
    return false;
  }

  /** Returns whether browsers open the route as a stream, for which they cannot set headers. */
  default boolean isBrowserStream() {
    return false;
  }

  /** Converts a reply to a response, unless the exchange has a response factory. */
  default HttpResponse toResponse(RequestExchange exchange, Object reply) {
    return Responses.accepted();
  }

  /** Returns the name of the service that the route calls, or an empty string. */
  default String service() {
    return "";
  }

  /** Returns the name of the operation that the route calls, or an empty string. */
  default String operation() {
    return "";
  }

  /**
   * Returns the source of the service's limits and priorities. An external service has its own,
   * because it may share its name with a service of the mesh.
   */
  default CallGateway gateway(CallGateway node) {
    return node;
  }

  /** Returns the sticky session policy of the service. */
  default SessionPolicy session(IngressWiring wiring) {
    return wiring.sessions().apply(service());
  }

  /** Returns the HTTP status for {@code StatusReply.error}. */
  default int errorStatus() {
    return FailureCode.REJECTED.httpStatus();
  }

  /** Returns the declared errors that have a status, by class. */
  default Map<Class<?>, ErrorCase> errors() {
    return Map.of();
  }

  /** Returns the JSON name of the component that is bound to the whole body, if any. */
  default Optional<String> bodyField() {
    return Optional.empty();
  }

  /** Returns whether a client may repeat the request even if it has started. */
  default boolean isIdempotent(HttpRequest request) {
    return false;
  }

  /**
   * Returns whether generated routes, built-in pages and other attached routes take precedence over
   * this route.
   */
  default boolean isFallback() {
    return false;
  }

  /** Returns whether the route takes a request target that the ingress itself would reject. */
  default boolean acceptsIrregularTarget() {
    return false;
  }

  /**
   * Returns the access rules for a request, or null if the ingress neither authenticates nor
   * authorizes it. By default, these are the rules that match its path or {@code
   * service/operation}.
   */
  default @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return rules.of(GuardedRequest.of(request, service(), operation()));
  }

  /** Returns whether the {@code Authorization} header is meant for the ingress. */
  default boolean verifiesAuthorization() {
    return true;
  }

  /** Returns the route's CORS settings, or null if the ingress's settings apply. */
  default @Nullable Cors cors() {
    return null;
  }

  /** Changes the complete headers of any response to the request, including an error. */
  default void filterResponse(List<HttpHeader> headers) {}

  /**
   * Returns the fields for {@code meshctl explain}: the {@code action}, and optionally its {@code
   * setting}.
   */
  default Map<String, String> describe(RequestExchange exchange) {
    return Map.of(
        "action",
        service().isEmpty() ? "serve on this node" : "call " + service() + "/" + operation());
  }
}
