package io.actormesh.validation;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Describes violations with the JSON names of their fields. Thread-safe. */
final class ViolationPaths {

  private final Shape root;
  private final Map<CompositeShape, ObjectMapping> mappings = new ConcurrentHashMap<>();

  ViolationPaths(Shape root) {
    this.root = root;
  }

  String describe(ConstraintViolation<?> violation) {
    StringBuilder path = new StringBuilder();
    Optional<Shape> owner = Optional.of(root);
    for (Path.Node node : violation.getPropertyPath()) {
      if (node.getKey() != null) {
        path.append('[').append(FieldProblem.quote(node.getKey().toString())).append(']');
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
    return (path.isEmpty() ? "" : path + ": ") + FieldProblem.oneLine(violation.getMessage());
  }

  private Optional<JsonField> field(Shape owner, String name) {
    return DeclaredConstraints.objects(owner).stream()
        .flatMap(each -> mappings.computeIfAbsent(each, ObjectMapping::of).component(name).stream())
        .findFirst();
  }
}
