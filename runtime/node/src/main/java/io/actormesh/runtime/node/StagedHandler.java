package io.actormesh.runtime.node;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.ingress.RouteRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jetbrains.annotations.ApiStatus;

/**
 * A handler whose stage the node uses without waiting for it.
 *
 * @hidden
 */
@ApiStatus.Internal
public record StagedHandler(RouteHandler.Async async) implements RouteHandler {
  @Override
  @SuppressForbidden("Only a handler that wraps this one calls it, and that handler may block.")
  public HttpResponse handle(RouteRequest request, ServiceClients clients) throws Exception {
    return async.handle(request, clients).toCompletableFuture().get();
  }
}
