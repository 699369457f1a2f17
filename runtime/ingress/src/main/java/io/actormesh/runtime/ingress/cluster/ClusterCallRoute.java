package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.AttachedRequest;
import io.actormesh.runtime.ingress.AttachedRoute;
import io.actormesh.runtime.ingress.IngressWiring;
import io.actormesh.runtime.ingress.auth.AccessRules;
import io.actormesh.runtime.ingress.auth.RouteAccess;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.actormesh.runtime.remote.ExportState;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/** The route that serves calls from other clusters. Thread-safe. */
final class ClusterCallRoute implements AttachedRoute {

  private final TrustedClusters trusted;
  private final Exports exports;
  private final IngressWiring wiring;
  private final Map<String, ExportedOperation<?>> operations = new HashMap<>();

  ClusterCallRoute(TrustedClusters trusted, Exports exports, IngressWiring wiring) {
    this.trusted = trusted;
    this.exports = exports;
    this.wiring = wiring;
    exports.contracts().values().forEach(this::add);
  }

  private <C> void add(ServiceContract<C> contract) {
    PublishedPolicy policy = exports.policies().of(contract.name());
    for (Operation<C> operation : contract.operations()) {
      operations.put(
          contract.name() + "/" + operation.name(),
          new ExportedOperation<>(contract, operation, policy));
    }
  }

  @Override
  public String label() {
    return "POST " + ClusterProtocol.CALL_PATH;
  }

  /** Returns null, because the client certificate replaces the ingress's authentication. */
  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return null;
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
    ClusterCall call;
    try {
      call = ClusterCall.decode(body);
    } catch (IllegalArgumentException e) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              "Malformed call from another cluster: " + e.getMessage() + "."));
    }
    ExportedOperation<?> operation = find(cluster, call.key());
    Duration timeout =
        call.timeout().minusNanos(wiring.ticker().nowNanos() - request.startedNanos());
    // The call's own deadline applies, even if it is longer than the ingress's request timeout. The
    // call path fails a call whose deadline has already expired.
    request.client().disableTimeout();
    return operation.call(cluster.name(), call, body, timeout, request, wiring);
  }

  private ExportedOperation<?> find(RemoteClusterSettings cluster, OperationKey key) {
    if (!cluster.exports().contains(key.service())
        || !exports.contracts().containsKey(key.service())) {
      throw failure(
          FailureCode.NO_ROUTE,
          key,
          "The service is not exported to cluster "
              + cluster.name()
              + " (see "
              + cluster.section()
              + ".exports in the receiving cluster).");
    }
    if (exports.states().apply(key.service()) == ExportState.STATEFUL) {
      throw failure(
          FailureCode.NO_ROUTE,
          key,
          "The service is keyed or a singleton, so another cluster cannot call it.");
    }
    ExportedOperation<?> operation = operations.get(key.service() + "/" + key.operation());
    if (operation == null) {
      throw failure(
          FailureCode.UNKNOWN_OPERATION,
          key,
          "The receiving cluster's contract has no such operation.");
    }
    return operation;
  }

  private static MeshFailure failure(FailureCode code, OperationKey key, String message) {
    return MeshFailure.of(FailureDetail.of(code, key.service(), key.operation(), message));
  }

  /** Returns the problem details, with headers for the parts of a failure that they omit. */
  private static HttpResponse fail(AttachedRequest request, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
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
