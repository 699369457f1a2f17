package io.actormesh.grpc.server;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.route.ErrorCase;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The route of a gRPC method.
 *
 * @param guard the access rules, or null if the method is public
 * @param handler starts a call on its event loop. An exception fails the call
 */
record GrpcRoute(
    IngressContext context,
    String label,
    String service,
    String operation,
    boolean idempotent,
    int errorStatus,
    Map<Class<?>, ErrorCase> errors,
    @Nullable RouteAccess guard,
    Consumer<GrpcCall> handler)
    implements AttachedRoute {

  /** Creates the route of an idempotent method that calls no service. */
  static GrpcRoute builtIn(IngressContext context, String path, Consumer<GrpcCall> handler) {
    GuardedRequest request = GuardedRequest.of(new GuardedRoute("POST", path, "", ""));
    AccessRules rules = context.accessRules();
    RouteAccess guard =
        path.startsWith("/" + HealthService.NAME)
            ? rules.ofInfrastructure(request)
            : rules.of(request);
    return new GrpcRoute(
        context,
        label(path),
        "",
        "",
        true,
        FailureCode.REJECTED.httpStatus(),
        Map.of(),
        guard,
        handler);
  }

  static String label(String path) {
    return "POST " + path;
  }

  @Override
  public boolean isIdempotent(HttpRequest request) {
    return idempotent;
  }

  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return guard;
  }

  @Override
  public CompletionStage<HttpResponse> handle(AttachedRequest request) {
    return new GrpcCall(context, request, idempotent).start(handler);
  }
}
