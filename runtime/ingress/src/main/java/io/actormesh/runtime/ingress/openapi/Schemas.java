package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Generates JSON schemas from shapes, which describe the structure of message and reply types. */
final class Schemas {
  private static final Pattern WORD = Pattern.compile("(?:^|-)(.)");

  private final SchemaNames names = new SchemaNames();
  private final Map<String, ObjectNode> defined = new TreeMap<>();
  private final Javadocs docs;
  private final ObjectSchemas objects;

  Schemas(Javadocs docs) {
    this.docs = docs;
    this.objects = new ObjectSchemas(this, docs);
  }

  /** Registers the operations of the document. Must be called before their schemas are created. */
  void declare(List<Operation<?>> operations) {
    objects.declare(operations);
  }

  /** Returns the JSON field of a message's component. */
  JsonField field(CompositeShape message, String component) {
    return mapping(message).component(component).orElseThrow();
  }

  ObjectMapping mapping(CompositeShape shape) {
    return objects.mapping(shape);
  }

  /**
   * Defines a built-in schema and reserves its name, so that the name is not assigned to an
   * application type.
   */
  void define(String name, ObjectNode schema) {
    names.reserve(name);
    defined.put(name, schema);
  }

  /** Returns the definitions of all built-in and referenced schemas. */
  ObjectNode defined() {
    ObjectNode all = JsonTrees.object();
    defined.forEach(all::set);
    return all;
  }

  ObjectNode of(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      return ScalarSchemas.of(scalar);
    }
    if (shape instanceof Shape.Maybe maybe) {
      return maybe.value() instanceof Shape.Maybe nested ? of(nested) : orNull(of(maybe.value()));
    }
    if (shape instanceof Shape.Items items) {
      return items(items);
    }
    if (shape instanceof Shape.Entries entries) {
      return entries(entries);
    }
    if (shape instanceof Shape.Nothing) {
      return JsonTrees.object("type", "object").put("additionalProperties", false);
    }
    if (shape instanceof CompositeShape wrapper && wrapper.isWrapper()) {
      return wrapper.jsonForm().isEmpty()
          ? of(wrapper.components().get(0).shape())
          : JsonTrees.object(
              "description",
              wrapper.rawType() == Object.class
                  ? "Any JSON value."
                  : "The JSON form of " + wrapper + ".");
    }
    // Client generators would create a wrapper class for a named schema of a scalar.
    return shape instanceof CompositeShape composite && objects.isScalar(composite)
        ? objects.definition(composite)
        : reference(shape);
  }

  /**
   * Returns the schema of a parameter. An optional parameter is omitted rather than null, so the
   * schema is not nullable.
   */
  ObjectNode ofParameter(Shape shape) {
    return shape instanceof Shape.Maybe maybe ? ofParameter(maybe.value()) : of(shape);
  }

  /**
   * Returns a reference to the schema of a request body that contains the given message components.
   * The schema is named, because client generators produce an anonymous class or no class at all
   * for an inline schema.
   */
  ObjectNode body(CompositeShape message, String method, List<JsonField> fields) {
    ObjectMapping mapping = mapping(message);
    boolean complete =
        fields.size() == mapping.fields().stream().filter(JsonField::inRequests).count();
    String variant =
        complete ? "" : method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT);
    String parts = fields.stream().map(JsonField::javaName).toList().toString();
    String name = names.ofPart(message, variant + "Request", parts);
    if (!defined.containsKey(name)) {
      ObjectNode schema = objects.request(message, fields);
      defined.put(
          name,
          mapping.ignoresUnknownFields() ? schema : schema.put("additionalProperties", false));
    }
    return JsonTrees.ref("schemas", name);
  }

  /** Adds the description, if present, to the node and returns the node. */
  static ObjectNode withDescription(ObjectNode node, Optional<String> text) {
    text.ifPresent(description -> node.put("description", description));
    return node;
  }

  static ObjectNode orNull(ObjectNode schema) {
    if (schema.path("type").isTextual() && !schema.has("enum")) {
      ArrayNode types = schema.arrayNode().add(schema.get("type").textValue()).add("null");
      schema.set("type", types);
      return schema;
    }
    ObjectNode either = JsonTrees.object();
    either.putArray("anyOf").add(schema).add(JsonTrees.object("type", "null"));
    return either;
  }

  private ObjectNode items(Shape.Items items) {
    ObjectNode array = JsonTrees.object("type", "array");
    array.set("items", of(items.element()));
    if (items.rawType() == java.util.Set.class) {
      array.put("uniqueItems", true);
    }
    return array;
  }

  private ObjectNode entries(Shape.Entries entries) {
    ObjectNode map = JsonTrees.object("type", "object");
    ObjectNode keys = ScalarSchemas.ofKey(entries.key());
    if (!keys.isEmpty()) {
      map.set("propertyNames", keys);
    }
    map.set("additionalProperties", of(entries.value()));
    return map;
  }

  private ObjectNode reference(Shape shape) {
    String name = names.of(shape);
    if (!defined.containsKey(name)) {
      // Register a placeholder first, so that a recursive type does not cause infinite recursion.
      defined.put(name, JsonTrees.object());
      defined.put(name, definition(shape));
    }
    return JsonTrees.ref("schemas", name);
  }

  private ObjectNode definition(Shape shape) {
    if (shape instanceof Shape.Constants constants) {
      return withDescription(ScalarSchemas.of(constants), docs.of(constants.rawType()));
    }
    return shape instanceof UnionShape union
        ? union(union)
        : objects.definition((CompositeShape) shape);
  }

  /**
   * Returns the schema of a union, which is an object with a single property whose name identifies
   * the record type.
   */
  private ObjectNode union(UnionShape union) {
    ObjectNode schema = withDescription(JsonTrees.object(), docs.of(union.rawType()));
    ArrayNode members = schema.putArray("oneOf");
    for (UnionShape.Member member : union.members()) {
      ObjectNode alternative = JsonTrees.object("type", "object");
      alternative.set("required", alternative.arrayNode().add(member.name()));
      alternative.set("properties", JsonTrees.object().set(member.name(), of(member.shape())));
      // Give each alternative a named schema, so that client generators create a class for it.
      String name = names.ofPart(union, toPascalCase(member.name()), member.name());
      defined.put(name, alternative.put("additionalProperties", false));
      members.add(JsonTrees.ref("schemas", name));
    }
    return schema;
  }

  private static String toPascalCase(String kebab) {
    return WORD.matcher(kebab).replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }

  /** Returns the schema of a parameter that sets a component of a message. */
  ObjectNode ofParameter(CompositeShape message, String component) {
    JsonField field = field(message, component);
    return constrain(ofParameter(field.shape()), message, field);
  }

  /** Returns whether a constraint rejects a message that omits the field. */
  boolean mustBeSet(CompositeShape message, JsonField field) {
    return objects.mustBeSet(message, field);
  }

  /** Adds the constraints of a message's field to its schema. */
  ObjectNode constrain(ObjectNode schema, CompositeShape message, JsonField field) {
    return objects.constrain(schema, message, field);
  }
}
