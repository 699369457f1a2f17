package io.actormesh.runtime.ingress.openapi;

import static io.actormesh.runtime.codec.mapping.DeclaredConstraints.attribute;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Adds the standard Bean Validation constraints of a component to its JSON schema. */
final class ConstraintSchemas {
  private ConstraintSchemas() {}

  /** Returns whether a constraint rejects an omitted component. */
  static boolean isRequired(CompositeShape owner, int component, DeclaredConstraint constraint) {
    Object missing = ExternalValues.missingValue(owner, component);
    boolean defaultsToNull =
        !(missing instanceof Collection<?>
                || missing instanceof Map<?, ?>
                || missing instanceof Optional<?>)
            && !owner.declaration(component).hasDefault();
    return constraint.path().isEmpty()
        && name(constraint.annotation())
            .matches(defaultsToNull ? "Not(Null|Blank|Empty)" : "NotEmpty");
  }

  /** Adds a constraint of a component or of one of its type arguments. Map keys are omitted. */
  static void apply(ObjectNode component, Shape componentShape, DeclaredConstraint constraint) {
    JsonNode schema = component;
    Shape shape = componentShape;
    for (int argument : constraint.path()) {
      if (shape instanceof Shape.Maybe maybe) {
        shape = maybe.value();
      } else if (shape instanceof Shape.Items items) {
        schema = schema.path("items");
        shape = items.element();
      } else if (shape instanceof Shape.Entries entries && argument > 0) {
        schema = schema.path("additionalProperties");
        shape = entries.value();
      } else {
        return;
      }
    }
    if (schema instanceof ObjectNode target) {
      apply(
          target,
          shape instanceof Shape.Maybe maybe ? maybe.value() : shape,
          constraint.annotation());
    }
  }

  private static void apply(ObjectNode schema, Shape shape, Annotation constraint) {
    switch (name(constraint)) {
      case "NotEmpty" -> size(schema, shape, 1, Integer.MAX_VALUE);
      case "NotBlank" -> {
        size(schema, shape, 1, Integer.MAX_VALUE);
        schema.putIfAbsent("pattern", schema.textNode("\\S"));
      }
      case "Size" ->
          size(
              schema,
              shape,
              (int) attribute(constraint, "min"),
              (int) attribute(constraint, "max"));
      case "Min" -> schema.put("minimum", (long) attribute(constraint, "value"));
      case "Max" -> schema.put("maximum", (long) attribute(constraint, "value"));
      case "DecimalMin" -> decimal(schema, constraint, "minimum", "exclusiveMinimum");
      case "DecimalMax" -> decimal(schema, constraint, "maximum", "exclusiveMaximum");
      case "Positive" -> schema.put("exclusiveMinimum", 0);
      case "PositiveOrZero" -> schema.put("minimum", 0);
      case "Negative" -> schema.put("exclusiveMaximum", 0);
      case "NegativeOrZero" -> schema.put("maximum", 0);
      case "Email" -> schema.put("format", "email");
      case "AssertTrue" -> schema.put("const", true);
      case "AssertFalse" -> schema.put("const", false);
      case "Pattern" -> {
        // JSON Schema has no flags, and does not anchor a pattern.
        if (((Object[]) attribute(constraint, "flags")).length == 0) {
          schema.put("pattern", "^(?:" + attribute(constraint, "regexp") + ")$");
        }
      }
      default -> {}
    }
  }

  private static void size(ObjectNode schema, Shape shape, int min, int max) {
    String unit =
        shape instanceof Shape.Entries
            ? "Properties"
            : shape.rawType() == String.class ? "Length" : "Items";
    if (min > schema.path("min" + unit).asInt()) {
      schema.put("min" + unit, min);
    }
    if (max < Integer.MAX_VALUE) {
      schema.put("max" + unit, max);
    }
  }

  private static void decimal(
      ObjectNode schema, Annotation constraint, String inclusive, String exclusive) {
    schema.put(
        (boolean) attribute(constraint, "inclusive") ? inclusive : exclusive,
        new BigDecimal((String) attribute(constraint, "value")));
  }

  private static String name(Annotation constraint) {
    return constraint.annotationType().getName().replace("jakarta.validation.constraints.", "");
  }
}
