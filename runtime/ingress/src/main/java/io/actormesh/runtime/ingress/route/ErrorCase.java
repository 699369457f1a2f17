package io.actormesh.runtime.ingress.route;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.RouteDeclaration.ReplyStatus;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A declared error to which a route gives a status, and whose fields its clients therefore receive.
 */
public record ErrorCase(String name, CompositeShape shape, int status) {

  /**
   * Returns the cases of a contract's errors by class. An error has the status of its nearest class
   * that has one.
   */
  public static Map<Class<?>, ErrorCase> resolve(
      Map<String, CompositeShape> errors, List<ReplyStatus> declared, ContractFindings findings) {
    Map<Class<?>, Integer> statuses = new HashMap<>();
    for (ReplyStatus each : declared) {
      String option = "status(" + each.type().getSimpleName() + ".class, " + each.status() + ")";
      ResponseStatuses.check(option, each.status(), 400, 499, RouteMethod.POST, findings);
      if (errors.values().stream()
          .noneMatch(error -> each.type().isAssignableFrom(error.rawType()))) {
        findings.add(
            option + ": the contract does not declare this error",
            "Add errors(" + each.type().getSimpleName() + ".class) to the contract's builder");
      } else if (statuses.put(each.type(), each.status()) != null) {
        findings.add(
            option + ": the error already has a status", "Declare one status for each error");
      }
    }
    Map<Class<?>, ErrorCase> cases = new HashMap<>();
    errors.forEach(
        (name, shape) ->
            Stream.<Class<?>>iterate(shape.rawType(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.ofNullable(statuses.get(type)))
                .findFirst()
                .ifPresent(
                    status -> cases.put(shape.rawType(), new ErrorCase(name, shape, status))));
    return cases;
  }

  /**
   * Returns the fields for clients. They omit the message, which is the last component, and the
   * fields with {@code JsonIgnore}.
   */
  public List<Component> fields() {
    Set<String> ignored =
        Stream.<Class<?>>iterate(shape.rawType(), Objects::nonNull, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .filter(field -> field.isAnnotationPresent(JsonIgnore.class))
            .map(Field::getName)
            .collect(Collectors.toSet());
    return shape.components().subList(0, shape.components().size() - 1).stream()
        .filter(each -> !ignored.contains(each.name()))
        .toList();
  }

  /** Adds the status, the name and the fields of an error to its problem. */
  public ProblemDetails apply(ProblemDetails problem, Throwable error, JsonMessages json) {
    StringJoiner object = new StringJoiner(",", "{", "}");
    for (Component field : fields()) {
      Object value = shape.value(error, shape.components().indexOf(field));
      if (value != null) {
        object.add(
            '"'
                + field.name()
                + "\":"
                + new String(json.writeValue(field.shape(), value), StandardCharsets.UTF_8));
      }
    }
    return problem
        .status(status)
        .withError(new ProblemDetails.DeclaredError(name, object.toString()));
  }
}
