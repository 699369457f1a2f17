package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/** The route that serves calls from other clusters. Thread-safe. */
final class ClusterCallRoute implements AttachedRoute {

  private final TrustedClusters trusted;
  private final ExportedOperations operations;

  ClusterCallRoute(TrustedClusters trusted, ExportedOperations operations) {
    this.trusted = trusted;
    this.operations = operations;
  }

  @Override
  public String label() {
    return "POST " + ClusterProtocol.CALL_PATH;
  }

  /**
   * Returns only the rules that name this route, because the client certificate replaces the
   * ingress's authentication.
   */
  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return rules.ofInfrastructure(GuardedRequest.of(request));
  }

  /**
   * Returns true, because the calling node decides on a retry from the failure and not from its
   * status.
   */
  @Override
  public boolean isIdempotent(HttpRequest request) {
    return true;
  }

  @Override
  public CompletionStage<HttpResponse> handle(AttachedRequest request) {
    // The client is authenticated before its body is read.
    RemoteClusterSettings cluster = trusted.identify(request.client().tlsSession());
    return request
        .readBody()
        .thenCompose(body -> call(cluster, Unpooled.wrappedBuffer(body), request))
        .handle(
            (reply, failure) ->
                failure == null
                    ? request.respond(ClusterIngress.ok(reply))
                    : fail(request, failure));
  }

  private CompletionStage<byte[]> call(
      RemoteClusterSettings cluster, ByteBuf body, AttachedRequest request) {
    ClusterCall call = ExportedOperations.decode(body);
    ExportedOperation<?> operation = operations.find(cluster, call.key(), false);
    // The call's own deadline applies, even if it is longer than the ingress's request timeout.
    request.client().disableTimeout();
    CompletableFuture<Object> reply = operation.call(cluster.name(), call, body, null, request);
    request.client().whenClosed(() -> reply.cancel(false));
    return reply.thenApply(value -> operation.encode(call.key(), value));
  }

  /** Returns the problem details, with headers for the parts of a failure that they omit. */
  private static HttpResponse fail(AttachedRequest request, Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    if (cause instanceof MeshFailure mesh) {
      mesh.retryAfter()
          .ifPresent(
              delay ->
                  request.exchange.addResponseHeader(
                      RawHeader.create(
                          ClusterProtocol.RETRY_AFTER_HEADER, Long.toString(delay.toMillis()))));
      if (mesh.detail().limit().filter(LimitReached::rate).isPresent()) {
        request.exchange.addResponseHeader(RawHeader.create(ClusterProtocol.RATE_HEADER, "true"));
      }
    }
    return request.fail(failure);
  }
}
