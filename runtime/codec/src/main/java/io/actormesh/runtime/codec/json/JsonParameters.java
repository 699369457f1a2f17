package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sets message fields from path and query parameters, headers and cookies. */
final class JsonParameters {
  private final List<Component> components;
  private final List<JsonField> jsonFields;
  private final List<Optional<MapKeyText>> parsers;

  JsonParameters(ObjectMapping message, boolean lenient) {
    this.components = message.shape().components();
    this.jsonFields = message.components();
    this.parsers =
        components.stream().map(component -> parserFor(component.shape(), lenient)).toList();
  }

  /** Reads the parameters, and returns their problems together with the earlier ones, or null. */
  @Nullable FieldProblem readInto(
      @Nullable Object[] fields,
      Map<String, List<String>> parameters,
      JsonBinding binding,
      @Nullable FieldProblem earlier) {
    if (!binding.headers().isEmpty() && earlier == null) {
      checkHeaders(fields, parameters, binding);
    }
    FieldProblem problems = earlier;
    for (Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
      int position = position(parameter.getKey());
      try {
        readInto(fields, position, parameter.getValue(), binding.headers().get(parameter.getKey()));
      } catch (FieldProblem problem) {
        fields[position] = null;
        problems = problem.inField(jsonFields.get(position).name()).after(problems);
      }
    }
    return problems;
  }

  private void readInto(
      @Nullable Object[] fields, int position, List<String> values, @Nullable String header) {
    MapKeyText parser =
        parsers
            .get(position)
            .orElseThrow(
                () ->
                    FieldProblem.unreadable(
                        "cannot be passed as a parameter; send it in the request body"));
    Component component = components.get(position);
    Object value;
    try {
      value =
          header == null
              ? value(component.shape(), parser, values)
              : headerValue(component.shape(), parser, values, header);
    } catch (FieldProblem problem) {
      // A form submits its empty fields.
      if (values.equals(List.of(""))
          && !component.required()
          && !jsonFields.get(position).required()) {
        return;
      }
      throw problem;
    }
    if (fields[position] != RecordFields.UNREAD && !Objects.deepEquals(fields[position], value)) {
      throw FieldProblem.unreadable(
          "specified both in the body and as a parameter, with different values");
    }
    fields[position] = value;
  }

  /** Sets the components that receive bytes or files. */
  void setFiles(@Nullable Object[] fields, BodyParts parts) {
    parts
        .bytes()
        .forEach(
            (name, bytes) ->
                fields[position(name)] = wrap(components.get(position(name)).shape(), bytes));
    parts
        .files()
        .forEach(
            (name, files) ->
                fields[position(name)] = wrap(components.get(position(name)).shape(), files));
  }

  private static Object wrap(Shape shape, List<FormFile> files) {
    if (shape instanceof Shape.Maybe maybe) {
      return Optional.of(wrap(maybe.value(), files));
    }
    if (shape instanceof Shape.Items items) {
      return items.rawType() == Set.class ? new LinkedHashSet<>(files) : new ArrayList<>(files);
    }
    return files.get(0);
  }

  private static Object wrap(Shape shape, byte[] bytes) {
    if (shape instanceof Shape.Maybe maybe) {
      return Optional.of(wrap(maybe.value(), bytes));
    }
    return shape instanceof CompositeShape composite
        ? JsonSingleValue.create(
            composite, ValueMapping.of(composite).creator().orElseThrow(), bytes)
        : bytes;
  }

  /** Fails if a required header or cookie is missing, or if the body has supplied its component. */
  private void checkHeaders(
      @Nullable Object[] fields, Map<String, List<String>> parameters, JsonBinding binding) {
    for (int i = 0; i < fields.length; i++) {
      String name = components.get(i).name();
      String header = binding.headers().get(name);
      if (header != null && fields[i] != RecordFields.UNREAD) {
        throw FieldProblem.unreadable("not allowed in the body; send it in the " + header)
            .inField(jsonFields.get(i).name());
      }
      if (header != null
          && (components.get(i).required() || jsonFields.get(i).required())
          && !parameters.containsKey(name)) {
        throw FieldProblem.unreadable("the " + header + " is missing")
            .inField(jsonFields.get(i).name());
      }
    }
  }

  /**
   * Parses the values of a header or cookie. The parser's error message is replaced, because it can
   * quote a credential, and error messages are written to the access log.
   */
  static Object headerValue(Shape shape, MapKeyText parser, List<String> values, String header) {
    try {
      return value(shape, parser, values);
    } catch (FieldProblem problem) {
      throw FieldProblem.unreadable(
          "the " + header + " is invalid (expected: " + expected(shape, "a single value") + ")");
    }
  }

  private static String expected(Shape shape, String count) {
    if (shape instanceof Shape.Maybe maybe) {
      return expected(maybe.value(), count);
    }
    if (shape instanceof Shape.Items items) {
      return expected(items.element(), items.rawType() == Set.class ? "distinct values" : "values");
    }
    return count + ", " + JsonText.expected(shape);
  }

  private int position(String name) {
    for (int i = 0; i < components.size(); i++) {
      if (components.get(i).name().equals(name)) {
        return i;
      }
    }
    throw FieldProblem.unreadable("unknown parameter").inField(FieldProblem.sanitize(name));
  }

  private static Object value(Shape shape, MapKeyText parser, List<String> values) {
    if (shape instanceof Shape.Items items) {
      // A component can be declared as an ArrayList, a HashSet or a LinkedHashSet.
      List<Object> elements = new ArrayList<>(values.size());
      values.forEach(value -> elements.add(read(parser, value)));
      return items.rawType() == Set.class ? toSet(elements) : elements;
    }
    if (values.size() != 1) {
      throw FieldProblem.unreadable(
          "specified " + values.size() + " times, but only one value is allowed");
    }
    return shape instanceof Shape.Maybe maybe
        ? Optional.of(value(maybe.value(), parser, values))
        : read(parser, values.get(0));
  }

  private static Object read(MapKeyText parser, String input) {
    return JsonText.requireFinite(parser.read(input));
  }

  /**
   * Returns the parser for one parameter value, or empty if the shape (or its element type, for a
   * collection) has no text form.
   */
  static Optional<MapKeyText> parserFor(Shape shape, boolean lenient) {
    if (shape instanceof Shape.Maybe maybe) {
      return parserFor(maybe.value(), lenient);
    }
    return JsonText.parser(shape instanceof Shape.Items items ? items.element() : shape, lenient);
  }

  private static Set<Object> toSet(List<Object> elements) {
    Set<Object> unique = new LinkedHashSet<>(elements);
    if (unique.size() != elements.size()) {
      throw FieldProblem.unreadable("duplicate element in a set");
    }
    return unique;
  }

  static Map<String, List<String>> toMultiValued(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> List.of(entry.getValue())));
  }
}
