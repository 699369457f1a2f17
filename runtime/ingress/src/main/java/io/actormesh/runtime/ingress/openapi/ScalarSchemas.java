package io.actormesh.runtime.ingress.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.mapping.EnumMapping;
import io.actormesh.runtime.contract.Shape;
import java.util.List;

/** Generates the JSON schemas of scalar types. */
final class ScalarSchemas {
  private ScalarSchemas() {}

  static ObjectNode of(Shape.Scalar scalar) {
    return switch (scalar.name()) {
      case "boolean" -> JsonTrees.object("type", "boolean");
      case "byte" -> integer("int32").put("minimum", -128).put("maximum", 127);
      case "short" -> integer("int32").put("minimum", -32_768).put("maximum", 32_767);
      case "int" -> integer("int32");
      case "long" -> integer("int64");
      case "year" -> integer("int32").put("minimum", -999_999_999).put("maximum", 999_999_999);
      case "big-integer" -> JsonTrees.object("type", "integer");
      case "float" -> JsonTrees.object("type", "number").put("format", "float");
      case "double" -> JsonTrees.object("type", "number").put("format", "double");
      case "big-decimal" -> JsonTrees.object("type", "number").put("format", "decimal");
      case "byte-array" -> JsonTrees.object("type", "string").put("contentEncoding", "base64");
      default -> scalar.rawType().isArray() ? array(scalar) : text(scalar);
    };
  }

  /** Returns the schema of an enum, whose values are strings, numbers or booleans. */
  static ObjectNode of(Shape.Constants constants) {
    EnumMapping mapping = EnumMapping.of(constants);
    String type = of(mapping.shape()).path("type").asText();
    ObjectNode schema = JsonTrees.object("type", type);
    ArrayNode values = schema.putArray("enum");
    for (String text : mapping.texts()) {
      values.add(
          type.equals("string") ? values.textNode(text) : JsonTrees.tree(text.getBytes(UTF_8)));
    }
    return schema;
  }

  private static ObjectNode integer(String format) {
    return JsonTrees.object("type", "integer").put("format", format);
  }

  private static ObjectNode array(Shape.Scalar scalar) {
    Class<?> element = scalar.rawType().getComponentType();
    if (element == char.class) {
      return JsonTrees.object("type", "string");
    }
    ObjectNode schema = JsonTrees.object("type", "array");
    schema.set("items", of(new Shape.Scalar(element, element.getName())));
    return schema;
  }

  private static ObjectNode text(Shape.Scalar scalar) {
    ObjectNode text = JsonTrees.object("type", "string");
    return switch (scalar.name()) {
      case "char" -> text.put("minLength", 1).put("maxLength", 1);
      case "uuid" -> text.put("format", "uuid");
      case "uri" -> text.put("format", "uri");
      case "currency" -> text.put("pattern", "^[A-Z]{3}$");
      case "locale" -> text.put("pattern", "^[A-Za-z]{1,3}(-[A-Za-z0-9]{1,8})*$");
      case "instant", "offset-date-time" -> text.put("format", "date-time");
      case "local-date" -> text.put("format", "date");
      case "local-date-time" -> text.put("format", "date-time-local");
      case "local-time" -> text.put("format", "time-local");
      case "offset-time" -> text.put("format", "time");
      case "duration", "period" -> text.put("format", "duration");
      case "year-month" -> text.put("pattern", "^[+-]?[0-9]{4,9}-[0-9]{2}$");
      case "month-day" -> text.put("pattern", "^--[0-9]{2}-[0-9]{2}$");
      case "zone-id" -> text.put("format", "time-zone");
      case "zone-offset" -> text.put("format", "zone-offset");
      case "zoned-date-time" -> text.put("format", "zoned-date-time");
      default -> text;
    };
  }

  /**
   * Returns the schema of a map's keys, which are always strings in JSON. The schema is empty if
   * the keys are unconstrained.
   */
  static ObjectNode ofKey(Shape key) {
    return key instanceof Shape.Constants constants
        ? oneOf(EnumMapping.of(constants).texts())
        : ofKey((Shape.Scalar) key);
  }

  private static ObjectNode ofKey(Shape.Scalar key) {
    return switch (key.name()) {
      case "boolean" -> oneOf(List.of("true", "false"));
      case "byte", "short", "int", "long", "big-integer", "year" ->
          JsonTrees.object().put("pattern", "^[+-]?[0-9]+$");
      case "float", "double", "big-decimal" -> JsonTrees.object();
      default -> text(key).without("type");
    };
  }

  private static ObjectNode oneOf(List<String> names) {
    ObjectNode schema = JsonTrees.object();
    schema.set("enum", JsonTrees.array(names));
    return schema;
  }
}
