package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.mapping.ReachableShapes;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generates the JSON schemas of records and classes. A type has one schema, which describes its
 * requests, its replies or both, depending on where the operations use the type.
 */
final class ObjectSchemas {
  private final Schemas schemas;
  private final Javadocs docs;
  private final ReachableShapes reachable = new ReachableShapes();

  // These are classes rather than shapes, because contracts that share a class share its schema.
  private final Set<Class<?>> inRequests = new HashSet<>();
  private final Set<Class<?>> inReplies = new HashSet<>();
  private final Map<Class<?>, List<DeclaredConstraint>> enforced = new HashMap<>();

  /** The directions that a schema describes. */
  private record Use(boolean requests, boolean replies) {}

  ObjectSchemas(Schemas schemas, Javadocs docs) {
    this.schemas = schemas;
    this.docs = docs;
  }

  void declare(List<Operation<?>> operations) {
    operations.forEach(reachable::add);
    operations.stream()
        .map(MessageValidator.DEFAULT::enforcementOf)
        .forEach(enforcement -> enforcement.enforced().forEach(this::retainEnforced));
    reachable.inRequests().forEach(shape -> inRequests.add(shape.rawType()));
    reachable.inReplies().forEach(shape -> inReplies.add(shape.rawType()));
  }

  /** Keeps the constraints that every operation enforces, because a class has only one schema. */
  private void retainEnforced(Class<?> type, List<DeclaredConstraint> constraints) {
    enforced.merge(
        type, constraints, (first, next) -> first.stream().filter(next::contains).toList());
  }

  ObjectMapping mapping(CompositeShape shape) {
    return reachable.mapping(shape);
  }

  private Use use(CompositeShape shape) {
    boolean replies = inReplies.contains(shape.rawType());
    return new Use(!replies || inRequests.contains(shape.rawType()), replies);
  }

  /**
   * Returns the JSON forms of the type in replies and requests, where it is used. Each is the shape
   * of a single value, or empty if the type is a JSON object.
   */
  private List<Optional<Shape>> forms(CompositeShape shape) {
    ValueMapping single = ValueMapping.of(shape);
    Use use = use(shape);
    List<Optional<Shape>> forms = new ArrayList<>();
    if (use.replies()) {
      forms.add(single.value().map(Conversion::shape));
    }
    if (use.requests()) {
      forms.add(single.creator().map(Conversion::shape));
    }
    return forms;
  }

  /** Returns whether the type is represented by a scalar or an enum. */
  boolean isScalar(CompositeShape shape) {
    return forms(shape).stream()
        .map(form -> form.orElse(shape))
        .allMatch(form -> form instanceof Shape.Scalar || form instanceof Shape.Constants);
  }

  /** Returns the schema of a type that is nested in a message, or that is part of a reply. */
  ObjectNode definition(CompositeShape shape) {
    ValueMapping single = ValueMapping.of(shape);
    Use use = use(shape);
    Use asObject =
        new Use(use.requests() && single.creator().isEmpty(), use.replies() && !single.annotated());
    Stream<ObjectNode> alternatives =
        forms(shape).stream()
            .distinct()
            .map(
                form ->
                    form.map(schemas::of)
                        .orElseGet(() -> object(shape, mapping(shape).fields(), asObject)));
    return Schemas.withDescription(anyOf(alternatives), docs.of(shape.rawType()));
  }

  /** Returns the schema of a request body that contains the given fields of a message. */
  ObjectNode request(CompositeShape message, List<JsonField> fields) {
    return object(message, fields, new Use(true, false));
  }

  private ObjectNode object(CompositeShape shape, List<JsonField> fields, Use use) {
    // A field and its getter can have different types, and are then two fields with one name.
    Map<String, List<JsonField>> byName = new LinkedHashMap<>();
    for (JsonField field : fields) {
      if ((use.requests() && field.inRequests()) || (use.replies() && field.inReplies())) {
        byName.computeIfAbsent(field.name(), name -> new ArrayList<>()).add(field);
      }
    }
    ObjectNode schema = JsonTrees.object("type", "object");
    Schemas.withDescription(schema, docs.of(shape.rawType()));
    ObjectNode properties = schema.putObject("properties");
    ArrayNode required = schema.arrayNode();
    byName.forEach(
        (name, variants) -> {
          properties.set(name, property(shape, variants));
          if ((!use.requests()
                  || variants.stream().anyMatch(f -> f.required() || mustBeSet(shape, f)))
              && (!use.replies() || variants.stream().anyMatch(f -> isAlwaysWritten(shape, f)))) {
            required.add(name);
          }
        });
    if (!required.isEmpty()) {
      schema.set("required", required);
    }
    if (shape.rawType().isAnnotationPresent(Deprecated.class)) {
      schema.put("deprecated", true);
    }
    return schema;
  }

  private ObjectNode property(CompositeShape owner, List<JsonField> variants) {
    ObjectNode schema = anyOf(variants.stream().map(field -> value(owner, field)));
    if (variants.stream().noneMatch(JsonField::inRequests)) {
      schema.put("readOnly", true);
    } else if (variants.stream().noneMatch(JsonField::inReplies)) {
      schema.put("writeOnly", true);
    }
    return Schemas.withDescription(schema, docs.of(owner.rawType(), variants.get(0).javaName()));
  }

  private ObjectNode value(CompositeShape owner, JsonField field) {
    Shape shape = field.shape();
    boolean nullable =
        canBeNull(owner, field)
            && !mustBeSet(owner, field)
            && !shape.rawType().isPrimitive()
            && !(shape instanceof Shape.Items || shape instanceof Shape.Entries);
    ObjectNode schema = constrain(schemas.of(shape), owner, field);
    return nullable && !(shape instanceof Shape.Maybe) ? Schemas.orNull(schema) : schema;
  }

  /** Returns the schema of a field with the constraints that are enforced. */
  ObjectNode constrain(ObjectNode schema, CompositeShape owner, JsonField field) {
    constraints(owner, field).forEach(each -> ConstraintSchemas.apply(schema, field.shape(), each));
    return schema;
  }

  boolean mustBeSet(CompositeShape owner, JsonField field) {
    return constraints(owner, field).stream()
        .anyMatch(each -> ConstraintSchemas.isRequired(owner, field.component(), each));
  }

  private List<DeclaredConstraint> constraints(CompositeShape owner, JsonField field) {
    if (field.component() == JsonField.COMPUTED) {
      return List.of();
    }
    String name = owner.components().get(field.component()).name();
    return enforced.getOrDefault(owner.rawType(), List.of()).stream()
        .filter(each -> each.isOn(name))
        .toList();
  }

  private static boolean canBeNull(CompositeShape owner, JsonField field) {
    return field.component() == JsonField.COMPUTED
        ? !field.inclusion().omits().test(null)
        : !isRequiredComponent(owner, field) && !owner.declaration(field.component()).nonNull();
  }

  private static boolean isAlwaysWritten(CompositeShape owner, JsonField field) {
    return field.inReplies()
        && isRequiredComponent(owner, field)
        && !field.inclusion().mayOmitValues();
  }

  private static boolean isRequiredComponent(CompositeShape owner, JsonField field) {
    return field.component() != JsonField.COMPUTED
        && owner.components().get(field.component()).required();
  }

  private static ObjectNode anyOf(Stream<ObjectNode> alternatives) {
    List<ObjectNode> distinct = alternatives.distinct().toList();
    if (distinct.size() == 1) {
      return distinct.get(0);
    }
    ObjectNode either = JsonTrees.object();
    either.putArray("anyOf").addAll(distinct);
    return either;
  }
}
