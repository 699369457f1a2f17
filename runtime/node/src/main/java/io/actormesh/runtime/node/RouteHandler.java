package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.ingress.RouteRequest;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * A plain handler, which is a function from an HTTP request to its response.
 *
 * <p>A node runs up to 1,000 handlers concurrently, on threads that it creates on demand. A handler
 * holds its thread while it reads a body, and is not interrupted when it times out.
 *
 * @see MeshNodeBuilder#route
 */
@FunctionalInterface
public interface RouteHandler {

  /**
   * Returns the response to a request. This method may block, and runs concurrently for different
   * requests. A {@code MeshFailure} becomes its problem document, and any other exception is logged
   * and becomes status 500.
   *
   * @param clients the clients whose calls have the request's identity, deadline and trace
   */
  HttpResponse handle(RouteRequest request, ServiceClients clients) throws Exception;

  /** Returns a handler that holds no thread while the stage of its response is incomplete. */
  static RouteHandler async(Async handler) {
    return new StagedHandler(requireNonNull(handler, "handler"));
  }

  /** A handler that returns a stage of its response. */
  @FunctionalInterface
  interface Async {
    /** Starts to compute the response; see {@link RouteHandler#handle}. */
    CompletionStage<HttpResponse> handle(RouteRequest request, ServiceClients clients)
        throws Exception;
  }
}
