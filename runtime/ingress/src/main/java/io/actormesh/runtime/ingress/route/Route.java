package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP route and the operation that it maps to. Routes are compared by identity.
 *
 * @param <C> the service's protocol
 */
public final class Route<C> {

  private final RouteMethod method;
  private final RouteTemplate template;
  private final ServiceContract<C> contract;
  private final Operation<C> operation;
  private final List<String> parameters;
  private final int keyIndex;
  private final Set<String> query;
  private final QueryNames queryNames;
  private final RequestMapping request;
  private final ResponseMapping response;
  private final Optional<String> operationId;
  private final Set<String> formFields;
  private final RangeSupport ranges;
  private final String label;

  /**
   * Creates a route from arguments that have already been validated.
   *
   * @param query the components that the query supplies, unless they are excluded from requests
   */
  public Route(
      RouteMethod method,
      RouteTemplate template,
      ServiceContract<C> contract,
      Operation<C> operation,
      List<String> query,
      RequestMapping request,
      ResponseMapping response,
      Optional<String> operationId) {
    this.operationId = operationId;
    this.method = method;
    this.template = template;
    this.contract = contract;
    this.operation = operation;
    this.parameters = template.parameters();
    this.keyIndex = request.entityKey().map(parameters::indexOf).orElse(-1);
    this.queryNames = new QueryNames(operation.message(), template);
    this.query = Set.copyOf(query.stream().filter(queryNames::binds).toList());
    this.request = request;
    this.response = response;
    this.formFields = Set.copyOf(RouteBinding.formFields(template, operation, request));
    this.ranges = RangeSupport.of(method == RouteMethod.GET, operation, request, response);
    this.label = method + " " + template.text();
  }

  /**
   * Returns a copy with the declarations that this route shares with others.
   *
   * @param errors the cases for the errors that have none yet
   * @param limits the limits of the operation
   */
  public Route<C> withShared(Map<Class<?>, ErrorCase> errors, InputLimits limits) {
    return new Route<>(
        method,
        template,
        contract,
        operation,
        List.copyOf(query),
        request.withLimits(limits),
        response.withErrors(errors),
        operationId);
  }

  public RouteMethod method() {
    return method;
  }

  public RouteTemplate template() {
    return template;
  }

  public ServiceContract<C> contract() {
    return contract;
  }

  public Operation<C> operation() {
    return operation;
  }

  /** Returns the names of the path parameters, in order. */
  public List<String> parameters() {
    return parameters;
  }

  /**
   * Returns the entity key of a request, or null if this route has no key parameter.
   *
   * @param values the values of the path parameters, in order
   */
  public @Nullable String entityKey(List<String> values) {
    return keyIndex < 0 ? null : values.get(keyIndex);
  }

  /** Returns the Java names of the components that the query supplies. */
  public Set<String> query() {
    return query;
  }

  /** Returns the Java names of the components that a form supplies, other than a stream. */
  public Set<String> formFields() {
    return formFields;
  }

  /** Returns whether the form or the raw body supplies a {@code FormFile}. */
  public boolean hasFormFiles() {
    Optional<String> raw = request.content().flatMap(RequestContent::raw);
    return operation.message().components().stream()
        .filter(each -> formFields.contains(each.name()) || raw.equals(Optional.of(each.name())))
        .anyMatch(each -> FieldKind.of(each.shape()) == FieldKind.FILE);
  }

  /** Returns the declared ID of the route in the OpenAPI document. */
  public Optional<String> operationId() {
    return operationId;
  }

  /** Returns a component of the message by its Java name. */
  public Component component(String name) {
    return operation.message().components().get(ValuePath.indexOf(operation.message(), name));
  }

  public QueryNames queryNames() {
    return queryNames;
  }

  public RequestMapping request() {
    return request;
  }

  public RangeSupport ranges() {
    return ranges;
  }

  public ResponseMapping response() {
    return response;
  }

  /** Returns whether the operation takes a stream, replies with a stream, or both. */
  public boolean isStreaming() {
    return operation.streamsReply() || operation.streamsArgument();
  }

  /**
   * Returns the method and path template, such as {@code GET /orders/{id}}, which identify the
   * route in metrics and messages.
   */
  public String label() {
    return label;
  }

  /** Returns the attributes of this route that access rules match against. */
  public GuardedRoute guarded() {
    return new GuardedRoute(method.name(), template.text(), contract.name(), operation.name());
  }

  @Override
  public String toString() {
    return label;
  }
}
