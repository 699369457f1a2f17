package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Binds the parameters of a route to the components of its message. */
public final class RouteBinding<C> {

  private final ServiceContract<C> contract;
  private final ContractFindings findings;

  public RouteBinding(ServiceContract<C> contract, ContractFindings findings) {
    this.contract = contract;
    this.findings = findings;
  }

  /** Returns the route, or adds findings and returns empty if the route is invalid. */
  public Optional<Route<C>> bind(
      RouteMethod method, String text, Class<? extends C> message, RouteDeclaration declared) {
    int initialCount = findings.count();
    RouteTemplate template = RouteTemplate.parse(text, findings);
    Optional<Route<C>> route =
        findOperation(message).map(operation -> bind(method, template, operation, declared));
    return findings.count() == initialCount ? route : Optional.empty();
  }

  /** Binds an operation that its message's class does not identify. */
  public Optional<Route<C>> bindVariant(
      RouteMethod method, String text, Operation<C> operation, RouteDeclaration declared) {
    int initialCount = findings.count();
    Route<C> route = bind(method, RouteTemplate.parse(text, findings), operation, declared);
    return findings.count() == initialCount ? Optional.of(route) : Optional.empty();
  }

  private Route<C> bind(
      RouteMethod method,
      RouteTemplate template,
      Operation<C> operation,
      RouteDeclaration declared) {
    RequestMapping request = declared.request();
    List<String> query = query(method, template, operation, request);
    check(method, template, operation, query, request);
    new RequestMappingCheck(operation, findings).check(method, template, request);
    List<String> fields = formFields(template, operation, request);
    request
        .content()
        .ifPresent(
            content -> new RequestContentCheck(operation, findings).check(method, content, fields));
    for (String name : request.commaSeparated()) {
      int index = ValuePath.indexOf(operation.message(), name);
      if (!(query.contains(name) || fields.contains(name))
          || index < 0
          || !isTextList(operation.message().components().get(index).shape())) {
        findings.add(
            "commaSeparated: '" + name + "' is not a list in the query or the form",
            "Pass a component that is a List or a Set");
      }
    }
    Predicate<String> bound =
        name ->
            template.parameters().contains(name)
                || template.query().contains(name)
                || request.binds(name);
    ResponseMapping response =
        new ResponseMappingBuilder(method, operation, declared, bound, findings)
            .build()
            .withErrors(ErrorCase.resolve(operation.errors(), declared.errorStatuses(), findings));
    return new Route<>(
        method, template, contract, operation, query, request, response, declared.operationId());
  }

  /** Returns the operation of a message, and adds a finding if it cannot have a route. */
  public Optional<Operation<C>> findOperation(Class<? extends C> message) {
    Optional<Operation<C>> operation =
        contract.operations().stream().filter(o -> o.messageType() == message).findFirst();
    if (operation.isEmpty()) {
      findings.add(
          message.getSimpleName() + " is not an operation of " + contract.name(),
          "Use one of "
              + contract.operations().stream()
                  .map(o -> o.messageType().getSimpleName())
                  .collect(Collectors.joining(", ")));
    } else if (operation.get().internal()) {
      findings.add(
          message.getSimpleName() + " is an internal operation, which cannot have a route",
          "Remove the route, or remove internal() from the contract");
    } else if (operation.get().usesReferences()) {
      findings.add(
          message.getSimpleName()
              + " or its reply contains an ActorRef, which HTTP clients cannot send or use",
          "Remove the route. To push messages to HTTP clients, reply with a Source");
    }
    return operation;
  }

  /**
   * Returns the names of a route's query parameters. If the method has no body, or the body is a
   * stream, these include all message components that are not bound to the path.
   */
  public static <C> List<String> query(
      RouteMethod method, RouteTemplate template, Operation<C> operation) {
    return query(method, template, operation, RequestMapping.DEFAULT);
  }

  private static List<String> query(
      RouteMethod method, RouteTemplate template, Operation<?> operation, RequestMapping request) {
    boolean wholeBody =
        operation.streamsArgument() || request.body().isPresent() || request.content().isPresent();
    if (request.isForm() || (method.takesBody() && !wholeBody)) {
      return template.query();
    }
    Set<String> inPath = new HashSet<>(template.parameters());
    List<String> query = new ArrayList<>(template.query());
    for (Component component : operation.message().components()) {
      String name = component.name();
      if (!inPath.contains(name) && !query.contains(name) && !request.binds(name)) {
        query.add(name);
      }
    }
    return query;
  }

  /** Returns the components that a form supplies, which are those without another source. */
  static List<String> formFields(
      RouteTemplate template, Operation<?> operation, RequestMapping request) {
    if (!request.isForm()) {
      return List.of();
    }
    QueryNames names = new QueryNames(operation.message(), template);
    return operation.message().components().stream()
        .map(Component::name)
        .filter(name -> !template.parameters().contains(name) && !template.query().contains(name))
        .filter(name -> !request.binds(name) && names.binds(name))
        .toList();
  }

  private void check(
      RouteMethod method,
      RouteTemplate template,
      Operation<C> operation,
      List<String> query,
      RequestMapping request) {
    List<Component> components = operation.message().components();
    Set<String> bound = new HashSet<>();
    template.parameters().stream()
        .filter(name -> !request.isKeyOnly(name, operation.message()))
        .forEach(name -> checkParameter(name, "path", operation, components));
    bound.addAll(template.parameters());
    QueryNames names = new QueryNames(operation.message(), template);
    for (String name : query) {
      if (bound.contains(name)) {
        findings.add(
            "component '" + name + "' is bound to both a path parameter and a query parameter",
            "Remove one of the two parameters");
      } else if (template.query().contains(name) || names.binds(name)) {
        checkParameter(name, "query", operation, components);
      }
    }
    if (!method.takesBody() && operation.streamsArgument()) {
      findings.add(
          "the operation takes a stream, but a "
              + method
              + " request has no body to carry the stream",
          "Use post, put or patch");
    }
    if (method == RouteMethod.GET && operation.oneWay()) {
      findings.add(
          "a GET route cannot be mapped to a one-way operation, which has no reply",
          "Use post, put, patch or delete");
    }
  }

  private void checkParameter(
      String name, String uriPart, Operation<C> operation, List<Component> components) {
    Optional<Component> component =
        components.stream().filter(c -> c.name().equals(name)).findFirst();
    if (component.isEmpty()) {
      findings.add(
          uriPart + " parameter '" + name + "' is not a component of " + simpleName(operation),
          "Use one of "
              + components.stream().map(Component::name).collect(Collectors.joining(", ", "[", "]"))
              + (uriPart.equals("path")
                  ? ", or declare entityKey(\""
                      + name
                      + "\") if the parameter is the key of a keyed service"
                  : ""));
    } else if (!isBindable(component.get().shape(), uriPart)) {
      findings.add(
          "component '"
              + name
              + "' ("
              + component.get().type().getTypeName()
              + ") has a type that is not supported in the "
              + uriPart,
          "Send it in the body of a post, put or patch route, or change it to a scalar type");
    }
  }

  private static boolean isTextList(Shape shape) {
    return shape instanceof Shape.Items items && isText(items.element());
  }

  private static String simpleName(Operation<?> operation) {
    return operation.messageType().getSimpleName();
  }

  /**
   * Returns whether a component of the given shape can be bound to a path or query parameter. A
   * query parameter can be repeated, so it also supports lists and sets.
   */
  private static boolean isBindable(Shape shape, String uriPart) {
    if (uriPart.equals("query") && shape instanceof Shape.Items items) {
      return isText(items.element());
    }
    return isText(shape);
  }

  /** Returns whether a value of the given shape can be parsed from a single string. */
  static boolean isText(Shape shape) {
    return JsonText.canParse(shape);
  }
}
