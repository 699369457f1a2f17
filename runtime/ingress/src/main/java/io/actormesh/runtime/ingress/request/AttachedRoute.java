package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.auth.AccessRules;
import io.actormesh.runtime.ingress.auth.GuardedRequest;
import io.actormesh.runtime.ingress.auth.RouteAccess;
import io.actormesh.runtime.policy.SessionPolicy;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * A route that is not generated from a contract's HTTP mapping, such as a gRPC method or the
 * application's Pekko HTTP routes. The ingress admits, authenticates, authorizes and records its
 * requests like those of a generated route. Must be thread-safe.
 */
public interface AttachedRoute {

  /** Returns the route's name in metrics, logs and spans. The number of labels must be bounded. */
  String label();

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

  /**
   * Handles an authorized request. Must not block, because it runs on the event loop.
   *
   * <p>The route must complete the request exactly once: either it returns the result of {@link
   * AttachedRequest#respond} or {@link AttachedRequest#fail} in a stage that does not fail, or it
   * throws an exception, which the ingress reports to the client.
   */
  CompletionStage<HttpResponse> handle(AttachedRequest request);
}
