package io.actormesh.validation;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FieldError;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Describes violations with the JSON names of their fields. Thread-safe. */
final class ViolationPaths {

  private final Shape root;
  private final Map<CompositeShape, ObjectMapping> mappings = new ConcurrentHashMap<>();

  ViolationPaths(Shape root) {
    this.root = root;
  }

  /** Returns the violations to report, in a stable order. */
  static List<FieldError> sorted(List<FieldError> violations) {
    return violations.isEmpty()
        ? violations
        : violations.stream()
            .limit(Provider.MAX_VIOLATIONS)
            .sorted(Comparator.comparing(FieldError::toString))
            .toList();
  }

  static String keyStep(Object key) {
    return "[" + FieldProblem.quote(key.toString()) + "]";
  }

  /** Describes the violations in an object of the root shape, whose own path is the prefix. */
  List<FieldError> describe(String prefix, Set<? extends ConstraintViolation<?>> violations) {
    return violations.isEmpty()
        ? List.of()
        : violations.stream().map(each -> describe(prefix, Optional.of(root), each)).toList();
  }

  /** Describes the violations in the value of a property that has no JSON name. */
  List<FieldError> describeValue(Set<? extends ConstraintViolation<?>> violations) {
    return violations.stream().map(each -> describe("", Optional.empty(), each)).toList();
  }

  private FieldError describe(
      String prefix, Optional<Shape> start, ConstraintViolation<?> violation) {
    StringBuilder path = new StringBuilder(prefix);
    Optional<Shape> owner = start;
    for (Path.Node node : violation.getPropertyPath()) {
      if (node.getKey() != null) {
        path.append(keyStep(node.getKey()));
      } else if (node.isInIterable()) {
        path.append('[').append(Objects.toString(node.getIndex(), "")).append(']');
      }
      if (node.getKind() == ElementKind.PROPERTY) {
        Optional<JsonField> field = owner.flatMap(shape -> field(shape, node.getName()));
        path.append(path.isEmpty() ? "" : ".")
            .append(field.map(JsonField::name).orElse(node.getName()));
        owner = field.map(JsonField::shape);
      }
    }
    return new FieldError(path.toString(), FieldProblem.oneLine(violation.getMessage()));
  }

  private Optional<JsonField> field(Shape owner, String name) {
    return Content.of(owner).objects().stream()
        .filter(each -> !each.isWrapper())
        .flatMap(each -> mappings.computeIfAbsent(each, ObjectMapping::of).component(name).stream())
        .findFirst();
  }
}
