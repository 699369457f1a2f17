package io.actormesh.runtime.ingress;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteBinding;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ReplyStatus;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.actormesh.runtime.ingress.route.SseBinding;
import io.actormesh.runtime.ingress.route.SseComponents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Declares the HTTP routes of a service. A path template consists of literal segments and {@code
 * {parameters}}, each of which starts a segment and may have a literal suffix. It may end with
 * query parameters, as in {@code /orders/{id}/lines{?page,size}}. Each path or query parameter is
 * bound to the component of the message record that has the same name. The remaining components are
 * read from the JSON body. GET and DELETE requests have no body, so their remaining components are
 * read from the query, whether or not the template lists them. {@link RouteOptions} binds
 * components to headers, cookies or the whole body, passes a path parameter as the entity key, and
 * sets the statuses and headers of responses.
 *
 * <p>A literal segment consists of letters, digits and {@code ._~-}. A suffix follows its
 * parameter, as in {@code {name}.png} or {@code {name}:copy}. The component of a parameter must be
 * an enum, a value type other than an array, or an {@code Optional} of either. A query parameter
 * can also be bound to a list or set. A field that is sent both in the body and as a parameter must
 * have the same value. A GET or DELETE request with a body other than {@code {}} or {@code null} is
 * rejected with 400 by default. A one-way operation cannot have a GET route. An OPTIONS request
 * returns 204 with an {@code Allow} header and does not call the service.
 *
 * <p>Paths are matched as follows:
 *
 * <ul>
 *   <li>The whole path must match, and matching is case-sensitive. A trailing slash is ignored, but
 *       {@code //greeter/greet} returns 404.
 *   <li>For the same method, {@code /orders/latest} and {@code /orders/{id}.pdf} take precedence
 *       over {@code /orders/{id}}.
 *   <li>Percent-encoding is decoded once per segment, so {@code %2F} is part of a parameter's value
 *       and not a separator.
 *   <li>The segments {@code .} and {@code ..} never reach a service, even if they are encoded. They
 *       are resolved before routing, or rejected.
 *   <li>A path or query that contains invalid UTF-8 or control characters is rejected with 400.
 * </ul>
 *
 * <p>A service that declares a route has only its declared routes, unless you call {@link
 * #withDefaultRoutes()} or {@link #withGrpcMethods()}. A service that declares none has the default
 * routes.
 *
 * <p>Routes are validated when the service is exposed, and all problems are reported in a single
 * {@link RouteException}. Not thread-safe.
 *
 * @param <C> the service's protocol
 */
public final class RouteBuilder<C> {

  private final ServiceContract<C> contract;
  private final ContractFindings findings;
  private final List<Route<C>> routes = new ArrayList<>();
  private final Map<Operation<C>, SseComponents> events = new HashMap<>();
  private final List<ReplyStatus> errorStatuses = new ArrayList<>();
  private final ImplicitEntrances.Selection<C> defaultRoutes = new ImplicitEntrances.Selection<>();
  private final ImplicitEntrances.Selection<C> grpcMethods = new ImplicitEntrances.Selection<>();
  private boolean withoutDefaultRoutes;

  RouteBuilder(ServiceContract<C> contract, ContractFindings findings) {
    this.contract = contract;
    this.findings = findings;
  }

  /** Adds a GET route, which also serves HEAD requests. The operation must have no side effects. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> get(String template, Class<? extends C> message) {
    return get(template, message, route -> {});
  }

  /** Adds a GET route with {@linkplain RouteOptions options} for its request and responses. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> get(
      String template, Class<? extends C> message, Consumer<RouteOptions> configurer) {
    return add(RouteMethod.GET, template, message, configurer);
  }

  /**
   * Adds a POST route. The mesh never executes the operation more than once unless it is
   * idempotent.
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> post(String template, Class<? extends C> message) {
    return post(template, message, route -> {});
  }

  /** Adds a POST route with {@linkplain RouteOptions options} for its request and responses. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> post(
      String template, Class<? extends C> message, Consumer<RouteOptions> configurer) {
    return add(RouteMethod.POST, template, message, configurer);
  }

  /** Adds a PUT route, typically for an operation that creates or replaces a resource. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> put(String template, Class<? extends C> message) {
    return put(template, message, route -> {});
  }

  /** Adds a PUT route with {@linkplain RouteOptions options} for its request and responses. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> put(
      String template, Class<? extends C> message, Consumer<RouteOptions> configurer) {
    return add(RouteMethod.PUT, template, message, configurer);
  }

  /** Adds a PATCH route, typically for an operation that partially updates a resource. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> patch(String template, Class<? extends C> message) {
    return patch(template, message, route -> {});
  }

  /** Adds a PATCH route with {@linkplain RouteOptions options} for its request and responses. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> patch(
      String template, Class<? extends C> message, Consumer<RouteOptions> configurer) {
    return add(RouteMethod.PATCH, template, message, configurer);
  }

  /** Adds a DELETE route, typically for an operation that deletes a resource. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> delete(String template, Class<? extends C> message) {
    return delete(template, message, route -> {});
  }

  /** Adds a DELETE route with {@linkplain RouteOptions options} for its request and responses. */
  @CanIgnoreReturnValue
  public RouteBuilder<C> delete(
      String template, Class<? extends C> message, Consumer<RouteOptions> configurer) {
    return add(RouteMethod.DELETE, template, message, configurer);
  }

  /**
   * Configures how the elements of a streaming reply are mapped to server-sent events. The mapping
   * applies to all routes of the operation, and does not declare one:
   *
   * <pre>{@code
   * http.get("/orders/{id}/status", Watch.class)
   *     .sse(Watch.class, event -> event.id("sequence").event("kind").lastEventId("after"))
   * }</pre>
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> sse(Class<? extends C> message, Consumer<SseEvents> configurer) {
    findings.setLocation("sse " + message.getSimpleName());
    SseEvents mapping = new SseEvents();
    configurer.accept(mapping);
    SseComponents components = mapping.components();
    new SseBinding<>(contract, findings)
        .bind(message, components)
        .ifPresent(o -> events.put(o, components));
    return this;
  }

  /**
   * Sets the 4xx status of an error that the contract declares, and of its subclasses, on all
   * routes of the service. The problem document then also contains the error's name and fields.
   * This method does not declare a route.
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> status(Class<? extends Throwable> error, int status) {
    errorStatuses.add(new ReplyStatus(error, status));
    return this;
  }

  /**
   * Adds the default route {@code POST /{service}/{operation}} and the gRPC method of every
   * operation, including those without a declared route. {@code MeshClient} calls default routes.
   *
   * <p>A default route takes the whole message from the body and returns the whole reply. It is
   * therefore rejected if a declared route of its operation binds a header or a cookie, omits a
   * part of the reply, or passes an entity key.
   *
   * <p>A route omits a part of the reply if {@code responseBody} or {@code notFoundIfEmpty} selects
   * one of several components, or if its status allows no body although the reply has data. Two
   * declared routes of one operation can differ in these options, which also restrict the calls
   * that plain handlers make.
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> withDefaultRoutes() {
    defaultRoutes.addAll();
    return this;
  }

  /**
   * Adds the {@linkplain #withDefaultRoutes() default routes} and gRPC methods of the given
   * operations only.
   */
  @CanIgnoreReturnValue
  @SafeVarargs
  public final RouteBuilder<C> withDefaultRoutes(
      Class<? extends C> message, Class<? extends C>... more) {
    select("withDefaultRoutes", message, defaultRoutes);
    for (Class<? extends C> each : more) {
      select("withDefaultRoutes", each, defaultRoutes);
    }
    return this;
  }

  /**
   * Serves the operations of the declared routes over gRPC too, without adding default routes. The
   * entity key and the components that a route binds to a header or a cookie are read only from the
   * metadata. A method is rejected if a route of its operation omits a part of the reply.
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> withGrpcMethods() {
    grpcMethods.addAll();
    return this;
  }

  /**
   * Adds the {@linkplain #withGrpcMethods() gRPC methods} of the given operations only. Each needs
   * a declared route.
   */
  @CanIgnoreReturnValue
  @SafeVarargs
  public final RouteBuilder<C> withGrpcMethods(
      Class<? extends C> message, Class<? extends C>... more) {
    select("withGrpcMethods", message, grpcMethods);
    for (Class<? extends C> each : more) {
      select("withGrpcMethods", each, grpcMethods);
    }
    return this;
  }

  /**
   * Omits the default routes even if no route is declared. This is useful if all routes are
   * declared conditionally.
   */
  @CanIgnoreReturnValue
  public RouteBuilder<C> withoutDefaultRoutes() {
    withoutDefaultRoutes = true;
    return this;
  }

  /**
   * Adds a route for an operation whose message has several variants.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public void postVariant(
      String template, Operation<C> operation, Consumer<RouteOptions> configurer) {
    findings.setLocation(RouteMethod.POST + " " + template);
    RouteOptions options = new RouteOptions(findings);
    configurer.accept(options);
    new RouteBinding<>(contract, findings)
        .bindVariant(RouteMethod.POST, template, operation, options.declaration())
        .ifPresent(routes::add);
  }

  /** Validates and returns the operations that have a default route or a gRPC method. */
  ImplicitEntrances<C> implicitEntrances() {
    findings.setLocation("withDefaultRoutes");
    if (defaultRoutes.isEmpty()) {
      if (routes.isEmpty() && !withoutDefaultRoutes) {
        defaultRoutes.addAll();
      }
    } else if (withoutDefaultRoutes) {
      findings.add("withoutDefaultRoutes() is also called", "Keep only one of the calls");
    } else if (routes.stream().anyMatch(route -> route.request().entityKey().isPresent())) {
      findings.add(
          "the routes pass an entity key, but the path of a default route contains none",
          "Remove withDefaultRoutes(). For gRPC, use withGrpcMethods()");
    }
    return ImplicitEntrances.of(contract, routes, defaultRoutes, grpcMethods, findings);
  }

  private void select(
      String option, Class<? extends C> message, ImplicitEntrances.Selection<C> selection) {
    findings.setLocation(option);
    new RouteBinding<>(contract, findings).findOperation(message).ifPresent(selection::add);
  }

  /** Validates and returns the statuses of errors that all routes share. */
  Map<Class<?>, ErrorCase> errors() {
    findings.setLocation("all routes");
    return ErrorCase.resolve(
        contract.operations().stream().findAny().map(Operation::errors).orElse(Map.of()),
        errorStatuses,
        findings);
  }

  /** Returns the declared server-sent event mappings, keyed by operation. */
  Map<Operation<C>, SseComponents> events() {
    return Map.copyOf(events);
  }

  /** Returns the valid routes that have been declared so far. */
  List<Route<C>> routes() {
    return List.copyOf(routes);
  }

  @CanIgnoreReturnValue
  private RouteBuilder<C> add(
      RouteMethod method,
      String template,
      Class<? extends C> message,
      Consumer<RouteOptions> configurer) {
    findings.setLocation(method + " " + template);
    RouteOptions options = new RouteOptions(findings);
    configurer.accept(options);
    new RouteBinding<>(contract, findings)
        .bind(method, template, message, options.declaration())
        .ifPresent(routes::add);
    return this;
  }
}
