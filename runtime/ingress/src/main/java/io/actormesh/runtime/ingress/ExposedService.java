package io.actormesh.runtime.ingress;

import io.actormesh.runtime.codec.mapping.MappingCheck;
import io.actormesh.runtime.codec.mapping.MappingProblem;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.ingress.route.InputLimits;
import io.actormesh.runtime.ingress.route.RequestMapping;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteBinding;
import io.actormesh.runtime.ingress.route.RouteConflicts;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.actormesh.runtime.ingress.route.RouteStream;
import io.actormesh.runtime.ingress.route.RouteTemplate;
import io.actormesh.runtime.ingress.route.SseComponents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A service that is exposed over HTTP. It has its declared routes or, if it declares none, the
 * default route {@code POST /{service}/{operation}} of each operation. Immutable.
 *
 * @param <C> the service's protocol
 * @hidden
 */
@ApiStatus.Internal
public final class ExposedService<C> {

  private static final Logger LOG = LoggerFactory.getLogger(ExposedService.class);

  private final ServiceContract<C> contract;
  private final List<Route<C>> routes;
  private final Map<Operation<C>, SseComponents> events;
  private final Map<Operation<C>, InputLimits> limits;
  private final ImplicitEntrances<C> implicit;
  private final List<String> defaultOperations;

  private ExposedService(
      ServiceContract<C> contract,
      List<Route<C>> routes,
      Map<Operation<C>, SseComponents> events,
      Map<Operation<C>, InputLimits> limits,
      ImplicitEntrances<C> implicit) {
    this.implicit = implicit;
    this.contract = contract;
    this.routes = routes;
    this.events = events;
    this.limits = limits;
    this.defaultOperations =
        contract.operations().stream()
            .filter(implicit.defaultRoutes()::contains)
            .map(Operation::name)
            .toList();
  }

  /** Exposes a service with only the default routes. */
  public static <C> ExposedService<C> of(ServiceContract<C> contract) {
    return of(contract, IngressRoutes.byConvention());
  }

  /**
   * Exposes a service with the declared routes.
   *
   * @throws RouteException if any route is invalid, or if the Jackson annotations of a type
   *     conflict or cannot hide its data; the exception lists all problems
   */
  public static <C> ExposedService<C> of(ServiceContract<C> contract, IngressRoutes<C> declared) {
    ContractFindings findings = new ContractFindings();
    RouteBuilder<C> builder = new RouteBuilder<>(contract, findings);
    declared.declare(builder);
    List<Route<C>> routes = new ArrayList<>();
    if (passEntityKey(builder.routes())) {
      requireEntityKey(builder.routes(), findings);
    }
    ImplicitEntrances<C> implicit = builder.implicitEntrances();
    contract.operations().stream()
        .filter(implicit.defaultRoutes()::contains)
        .forEach(operation -> routes.add(defaultRoute(contract, operation)));
    routes.addAll(builder.routes());
    Map<Class<?>, ErrorCase> errors = builder.errors();
    Map<Operation<C>, InputLimits> limits = inputLimits(builder.routes());
    routes.replaceAll(
        route ->
            route.withShared(errors, limits.getOrDefault(route.operation(), InputLimits.NONE)));
    String subject = "service '" + contract.name() + "'";
    new RouteConflicts(findings).check(routes);
    checkJsonMapping(contract, routes, findings);
    RouteException.throwIfAny(subject, findings);
    return new ExposedService<>(contract, List.copyOf(routes), builder.events(), limits, implicit);
  }

  private static <C> Map<Operation<C>, InputLimits> inputLimits(List<Route<C>> routes) {
    return routes.stream()
        .collect(
            Collectors.groupingBy(
                Route::operation,
                Collectors.collectingAndThen(Collectors.<Route<C>>toList(), InputLimits::of)));
  }

  /** Returns the limits that the routes of an operation declare for its input. */
  public InputLimits inputLimits(Operation<C> operation) {
    return limits.getOrDefault(operation, InputLimits.NONE);
  }

  private static <C> void checkJsonMapping(
      ServiceContract<C> contract, List<Route<C>> routes, ContractFindings findings) {
    MappingCheck check = MappingCheck.of(routes.stream().map(Route::operation).toList());
    for (MappingProblem error : check.errors()) {
      findings.setLocation(error.where());
      findings.add(error.problem(), error.fix());
    }
    for (MappingProblem warning : check.warnings()) {
      LOG.warn("JSON mapping of service '{}': {}", contract.name(), warning);
    }
  }

  private static <C> boolean passEntityKey(List<Route<C>> routes) {
    return routes.stream().anyMatch(route -> route.request().entityKey().isPresent());
  }

  private static <C> void requireEntityKey(List<Route<C>> routes, ContractFindings findings) {
    for (Route<C> route : routes) {
      if (route.request().entityKey().isEmpty()) {
        findings.setLocation(route.label());
        findings.add(
            "the route has no entity key, but other routes of the service have one",
            "Add a path parameter for the key, and pass its name to entityKey()");
      }
    }
  }

  /** Returns whether the routes pass an entity key outside the message. */
  public boolean passesEntityKey() {
    return passEntityKey(routes);
  }

  /** Returns the names of the operations that have a default route. */
  List<String> defaultOperations() {
    return defaultOperations;
  }

  /** Returns whether any route is not a default route. */
  boolean declaresRoutes() {
    return routes.size() > implicit.defaultRoutes().size();
  }

  /** Returns whether the operation is served over gRPC. Such an operation has a route. */
  public boolean hasGrpcMethod(Operation<?> operation) {
    return implicit.grpcMethods().contains(operation);
  }

  /** Returns the contract of the exposed service. */
  public ServiceContract<C> contract() {
    return contract;
  }

  /** Returns the routes in the form {@code METHOD /template}, with the default routes first. */
  public List<String> describe() {
    return routes.stream().map(Route::label).toList();
  }

  /** Returns the routes in the form of {@link #describe}, by the name of their operation. */
  public Map<String, List<String>> routesByOperation() {
    return routes.stream()
        .collect(
            Collectors.groupingBy(
                route -> route.operation().name(),
                Collectors.mapping(Route::label, Collectors.toUnmodifiableList())));
  }

  public List<Route<C>> routes() {
    return routes;
  }

  /** Returns the streaming options of each streaming route. */
  public Map<Route<?>, RouteStream> streams() {
    Map<Route<?>, RouteStream> streams = new HashMap<>();
    for (Route<C> route : routes) {
      if (route.isStreaming()) {
        SseComponents components = events.get(route.operation());
        streams.put(route, RouteStream.of(route, Optional.ofNullable(components)));
      }
    }
    return streams;
  }

  private static <C> Route<C> defaultRoute(ServiceContract<C> contract, Operation<C> operation) {
    RouteTemplate template =
        new RouteTemplate(
            "/" + contract.name() + "/" + operation.name(),
            List.of(
                new RouteTemplate.Segment(contract.name(), false, ""),
                new RouteTemplate.Segment(operation.name(), false, "")),
            List.of());
    // If the operation takes a stream, the request body is that stream, and the other message
    // components come from the query.
    List<String> query = RouteBinding.query(RouteMethod.POST, template, operation);
    return new Route<>(
        RouteMethod.POST,
        template,
        contract,
        operation,
        query,
        RequestMapping.DEFAULT,
        ResponseMapping.DEFAULT,
        Optional.empty());
  }
}
