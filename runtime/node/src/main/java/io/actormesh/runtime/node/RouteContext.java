package io.actormesh.runtime.node;

import io.actormesh.runtime.client.MeshRequest;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The actor system and the service clients for the application's Pekko HTTP routes. Thread-safe.
 *
 * <p>Bind each call to its HTTP request with {@link #withRequest}. A call through an unbound client
 * throws an {@link IllegalStateException}.
 *
 * <p>A bound client calls with the request's identity, deadline, priority, baggage and trace. Its
 * calls come from the ingress, match the condition {@code route = "*"} and count against the HTTP
 * client's rate limits. A route that calls no service is not rate limited.
 */
public interface RouteContext extends ServiceClients {

  /** Returns the node's actor system. */
  ActorSystem<?> system();

  /**
   * Returns a route that extracts the request, to which clients can be bound on any thread. The
   * default implementation, which a test's own context inherits, extracts {@link MeshRequest#none}.
   *
   * <pre>{@code
   * context.withRequest(request -> onSuccess(orders.forRequest(request).ask(Count::new), this::render))
   * }</pre>
   */
  default Route withRequest(Function<MeshRequest, Route> inner) {
    return Directives.extractRequest(http -> inner.apply(MeshRequest.none()));
  }
}
