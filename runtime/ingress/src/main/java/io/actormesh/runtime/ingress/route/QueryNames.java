package io.actormesh.runtime.ingress.route;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.DiscardedFields;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The names of a route's query parameters. A parameter has the same name and aliases as the JSON
 * field of its component. A component that is excluded from requests is a parameter only if the
 * template lists it; otherwise its value is discarded, as it is in a body. Thread-safe.
 */
public final class QueryNames {
  private final ObjectMapping message;
  private final List<String> listed;
  private final DiscardedFields discarded;
  private final boolean javaNames;

  /** The excluded components that the template lists and that a request must supply. */
  private final List<JsonField> required;

  QueryNames(CompositeShape shape, RouteTemplate template) {
    this.message = ObjectMapping.of(shape);
    this.listed = template.query();
    this.discarded = new DiscardedFields(shape);
    this.javaNames =
        message.byRequestName().entrySet().stream()
            .allMatch(e -> e.getValue().inRequests() && e.getKey().equals(e.getValue().javaName()));
    this.required =
        message.components().stream()
            .filter(field -> !field.inRequests() && listed.contains(field.javaName()))
            .filter(field -> shape.components().get(field.component()).required())
            .toList();
  }

  /** Returns whether each component is a parameter under its Java name and under no other name. */
  public boolean areJavaNames() {
    return javaNames;
  }

  /** Returns whether a query parameter may set the component with the given Java name. */
  public boolean binds(String component) {
    return message.component(component).filter(this::binds).isPresent();
  }

  private boolean binds(JsonField field) {
    return field.component() != JsonField.COMPUTED
        && (field.inRequests() || listed.contains(field.javaName()));
  }

  /** Returns the documented parameter name of a component. */
  public String jsonName(String component) {
    return message.component(component).orElseThrow().name();
  }

  /**
   * Returns the Java name of the component that an {@linkplain #accepted accepted} name denotes.
   */
  public String component(String name) {
    return javaNames ? name : field(name).javaName();
  }

  private JsonField field(String name) {
    return requireNonNull(message.byRequestName().get(name));
  }

  /** Returns the Java name of the component that has this name in requests, if there is one. */
  public Optional<String> findComponent(String name) {
    return Optional.ofNullable(message.byRequestName().get(name))
        .filter(this::binds)
        .map(JsonField::javaName);
  }

  /** Returns whether the message's Jackson annotations allow this unknown field. */
  public boolean ignores(String unknownName) {
    return message.ignores(unknownName);
  }

  /** Returns the names that a query may contain if it supplies the given components. */
  public Set<String> accepted(Set<String> components) {
    if (javaNames) {
      return components;
    }
    Set<String> names = new HashSet<>();
    message
        .byRequestName()
        .forEach(
            (name, field) -> {
              if (binds(field)
                  ? components.contains(field.javaName())
                  : field.input() != JsonField.Input.REJECTED) {
                names.add(name);
              }
            });
    return names;
  }

  /**
   * Returns the values of accepted parameters by the Java names of their components.
   *
   * @throws InvalidRequestException if a required parameter of an excluded component is missing
   */
  public Map<String, List<String>> byComponent(Map<String, List<String>> parameters) {
    Map<String, List<String>> result = renamed(parameters);
    for (JsonField field : required) {
      if (!result.containsKey(field.javaName())) {
        String path = "$." + field.name();
        throw new InvalidRequestException(
            ProblemDetails.of(FailureCode.BAD_REQUEST, path + ": missing.").path(path));
      }
    }
    return result;
  }

  /**
   * Returns the values of accepted parameters or form fields by the Java names of their components.
   */
  public Map<String, List<String>> renamed(Map<String, List<String>> parameters) {
    if (javaNames) {
      return parameters;
    }
    Map<String, List<String>> result = new LinkedHashMap<>();
    parameters.forEach(
        (name, values) -> {
          JsonField field = field(name);
          if (binds(field)) {
            result.computeIfAbsent(field.javaName(), first -> new ArrayList<>()).addAll(values);
          } else {
            discarded.record(field);
          }
        });
    return result;
  }
}
