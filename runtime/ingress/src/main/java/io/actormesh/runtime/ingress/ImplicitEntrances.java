package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteRestrictions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operations of a service that have a default route or a gRPC method. The application does not
 * write these entrances, so none may bypass a restriction of a declared route.
 *
 * @param <C> the service's protocol
 */
record ImplicitEntrances<C>(Set<Operation<C>> defaultRoutes, Set<Operation<C>> grpcMethods) {

  /** The operations for which the application requests one kind of entrance. Not thread-safe. */
  static final class Selection<C> {

    private final Set<Operation<C>> named = new HashSet<>();
    private boolean all;

    void addAll() {
      all = true;
    }

    void add(Operation<C> operation) {
      named.add(operation);
    }

    boolean isEmpty() {
      return !all && named.isEmpty();
    }

    private boolean contains(Operation<C> operation) {
      return all || named.contains(operation);
    }
  }

  /**
   * Resolves the selections, and adds a finding for each entrance that cannot keep a restriction.
   *
   * @param declared the declared routes of the service
   */
  static <C> ImplicitEntrances<C> of(
      ServiceContract<C> contract,
      List<Route<C>> declared,
      Selection<C> http,
      Selection<C> grpc,
      ContractFindings findings) {
    Set<Operation<C>> routed = declared.stream().map(Route::operation).collect(Collectors.toSet());
    Set<Operation<C>> defaultRoutes = new HashSet<>();
    Set<Operation<C>> grpcMethods = new HashSet<>();
    for (Operation<C> operation : contract.operations()) {
      if (http.named.contains(operation) || (http.all && operation.hasDefaultRoute())) {
        defaultRoutes.add(operation);
        grpcMethods.add(operation);
      } else if (routed.contains(operation) && (http.all || grpc.contains(operation))) {
        grpcMethods.add(operation);
      } else if (grpc.named.contains(operation)) {
        findings.setLocation("withGrpcMethods");
        findings.add(
            operation.messageType().getSimpleName() + " has no route",
            "Declare a route for it, or pass it to withDefaultRoutes(), which also adds its gRPC method");
      }
    }
    for (Route<C> route : declared) {
      findings.setLocation(route.label());
      if (defaultRoutes.contains(route.operation())) {
        checkDefaultRoute(route, findings);
      } else if (grpcMethods.contains(route.operation())) {
        checkReply(
            route, "its gRPC method", http.all ? "withDefaultRoutes" : "withGrpcMethods", findings);
      }
    }
    return new ImplicitEntrances<>(Set.copyOf(defaultRoutes), Set.copyOf(grpcMethods));
  }

  private static void checkDefaultRoute(Route<?> route, ContractFindings findings) {
    String entrance =
        "the default route POST /" + route.contract().name() + "/" + route.operation().name();
    checkReply(route, entrance, "withDefaultRoutes", findings);
    List<String> bindings = RouteRestrictions.bindings(route);
    if (!bindings.isEmpty()) {
      findings.add(
          "the route binds "
              + String.join(" and ", bindings)
              + ", which clients could bypass through "
              + entrance,
          exclude(route, "withDefaultRoutes")
              + ". For gRPC alone, use withGrpcMethods(), which binds the metadata");
    }
  }

  private static void checkReply(
      Route<?> route, String entrance, String option, ContractFindings findings) {
    List<String> hidden = RouteRestrictions.hiddenReplyParts(route.operation(), route.response());
    if (!hidden.isEmpty()) {
      findings.add(
          "the response body omits "
              + String.join(", ", hidden)
              + " of the reply, which "
              + entrance
              + " would return",
          exclude(route, option));
    }
  }

  private static String exclude(Route<?> route, String option) {
    return "Remove "
        + option
        + "(), or pass it only messages other than "
        + route.operation().messageType().getSimpleName();
  }
}
