package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates the entity key, body, header and cookie bindings of one route. */
final class RequestMappingCheck {

  private final Operation<?> operation;
  private final ContractFindings findings;

  /** The part of the request that supplies each component, keyed by component name. */
  private final Map<String, String> sources = new HashMap<>();

  RequestMappingCheck(Operation<?> operation, ContractFindings findings) {
    this.operation = operation;
    this.findings = findings;
  }

  void check(RouteMethod method, RouteTemplate template, RequestMapping request) {
    template.parameters().forEach(name -> sources.put(name, "a path parameter"));
    template.query().forEach(name -> sources.put(name, "a query parameter"));
    request.entityKey().ifPresent(parameter -> checkEntityKey(template, parameter));
    request.body().ifPresent(component -> checkBody(method, component));
    request.content().ifPresent(content -> checkContent(request, content));
    Set<String> labels = new HashSet<>();
    for (HeaderParameter header : request.headers()) {
      String label = header.label();
      if (!labels.add(header.cookie() ? label : label.toLowerCase(Locale.ROOT))) {
        findings.add(label + " is bound more than once", "Bind it to only one component");
      }
      HeaderNames.checkRequest(header, findings);
      bind(header.component(), label).ifPresent(component -> checkType(header, component));
    }
  }

  private void checkEntityKey(RouteTemplate template, String parameter) {
    if (!template.parameters().contains(parameter)) {
      findings.add(
          "entityKey '" + parameter + "' is not a path parameter",
          "Add {" + parameter + "} to the path, or pass the name of another path parameter");
    }
  }

  private void checkContent(RequestMapping request, RequestContent content) {
    if (request.body().isPresent()) {
      findings.add("body() declares JSON, but the route has a form or a raw body", "Remove body()");
    }
    content
        .raw()
        .filter(name -> ValuePath.indexOf(operation.message(), name) >= 0)
        .ifPresent(
            name -> {
              var unused = bind(name, "the body");
            });
    content.fileNames().forEach((file, name) -> checkText(name, "the name of '" + file + "'"));
    content
        .fileTypes()
        .forEach((file, name) -> checkText(name, "the media type of '" + file + "'"));
  }

  private void checkText(String name, String source) {
    if (bind(name, source)
        .filter(component -> !RouteBinding.isText(component.shape()))
        .isPresent()) {
      findings.add(
          "component '" + name + "' cannot receive " + source,
          "Declare it as a String or an Optional<String>");
    }
  }

  private void checkBody(RouteMethod method, String component) {
    if (!method.takesBody()) {
      findings.add(
          "body() is declared, but a " + method + " request has no body", "Use post, put or patch");
    } else if (operation.streamsArgument()) {
      findings.add(
          "body() is declared, but the request body is the operation's stream", "Remove body()");
    } else {
      var unused = bind(component, "the body");
    }
  }

  private Optional<Component> bind(String name, String source) {
    CompositeShape message = operation.message();
    int index = ValuePath.indexOf(message, name);
    if (index < 0) {
      findings.add(
          source + " is bound to '" + name + "', which is not a component of " + message,
          "Use one of " + message.components().stream().map(Component::name).toList());
      return Optional.empty();
    }
    String other = sources.putIfAbsent(name, source);
    if (other != null) {
      findings.add(
          "component '" + name + "' is bound to both " + other + " and " + source,
          "Remove one of the two bindings");
    }
    return Optional.of(message.components().get(index));
  }

  private void checkType(HeaderParameter header, Component component) {
    Shape shape = component.shape();
    Shape single = !header.cookie() && shape instanceof Shape.Items items ? items.element() : shape;
    boolean optionalElement = single instanceof Shape.Maybe && shape instanceof Shape.Items;
    if (!RouteBinding.isText(single) || optionalElement) {
      findings.add(
          "component '"
              + component.name()
              + "' ("
              + component.type().getTypeName()
              + ") has a type that is not supported in a "
              + header.location(),
          "Bind a component that is a string, a number, an enum or another scalar type");
    }
  }
}
