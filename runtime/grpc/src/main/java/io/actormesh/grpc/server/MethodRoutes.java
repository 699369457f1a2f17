package io.actormesh.grpc.server;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.ingress.route.InputLimits;
import io.actormesh.runtime.ingress.route.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the HTTP routes of an operation to its gRPC method: their header bindings, input limits
 * and error status. Immutable.
 */
final class MethodRoutes<C> {

  private static final Logger LOG = LoggerFactory.getLogger(MethodRoutes.class);

  private final Operation<C> operation;
  private final InputLimits limits;
  private final List<Route<C>> routes;
  private final List<Route<C>> withHeaders;

  MethodRoutes(ExposedService<C> service, Operation<C> operation) {
    this.operation = operation;
    this.limits = service.inputLimits(operation);
    this.routes =
        service.routes().stream().filter(route -> route.operation().equals(operation)).toList();
    this.withHeaders =
        routes.stream().filter(route -> !route.request().headers().isEmpty()).toList();
  }

  InputLimits limits() {
    return limits;
  }

  /** Returns the error status that the routes declare, or the default if they disagree. */
  int errorStatus() {
    int fallback = FailureCode.REJECTED.httpStatus();
    List<Integer> declared =
        routes.stream()
            .map(route -> route.response().errorStatus())
            .filter(status -> status != fallback)
            .distinct()
            .toList();
    if (declared.size() > 1) {
      LOG.warn(
          "The routes {} declare different error statuses, so gRPC clients receive"
              + " FAILED_PRECONDITION. To choose a status, reply with GrpcException.of",
          routes);
    }
    return declared.size() == 1 ? declared.get(0) : fallback;
  }

  /**
   * Returns the declared errors that have a status. The last route decides, so that a default route
   * yields.
   */
  Map<Class<?>, ErrorCase> errors() {
    Map<Class<?>, ErrorCase> all = new HashMap<>();
    routes.forEach(route -> all.putAll(route.response().errors()));
    return all;
  }

  /** Returns the values of the bound metadata entries, by the name of their component. */
  Map<String, List<String>> readMetadata(AttachedRequest request) {
    if (withHeaders.isEmpty()) {
      return Map.of();
    }
    Map<String, List<String>> values = new HashMap<>();
    withHeaders.forEach(
        route -> route.request().readHeaders(request.http(), operation.message(), values));
    return values;
  }
}
