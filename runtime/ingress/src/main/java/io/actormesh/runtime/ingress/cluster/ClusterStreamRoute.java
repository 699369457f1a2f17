package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.actormesh.runtime.stream.StreamRunner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/**
 * The route that serves streaming calls from other clusters. Thread-safe.
 *
 * @param maxBody the maximum size of a call's header and message, without its streams
 */
record ClusterStreamRoute(
    TrustedClusters trusted, ExportedOperations operations, StreamRunner runner, int maxBody)
    implements AttachedRoute {

  @Override
  public String label() {
    return "POST " + ClusterProtocol.STREAM_PATH;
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
    RemoteClusterSettings cluster = trusted.identify(request.client().tlsSession());
    Publisher<ByteString> body = request.client().body();
    if (body == null) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              "The request body has ended (expected: a body that stays open during the call)."));
    }
    request.client().disableTimeout();
    return CompletableFuture.completedFuture(new StreamingCall(this, cluster, request).serve(body));
  }
}
