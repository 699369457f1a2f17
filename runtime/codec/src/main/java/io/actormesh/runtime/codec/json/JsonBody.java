package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets message fields from the JSON body of a request. */
final class JsonBody {
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};

  private final JsonObject message;
  private final List<Component> components;
  private final List<String> names;

  JsonBody(JsonObject message) {
    this.message = message;
    this.components = message.mapping().shape().components();
    this.names = components.stream().map(Component::name).toList();
  }

  /**
   * Reads the body into the fields, and returns the problems of the invalid ones, or null. The path
   * of an error is relative to the body.
   */
  @Nullable FieldProblem readInto(@Nullable Object[] fields, byte[] json, JsonBinding binding)
      throws IOException {
    if (isEmpty(json)) {
      return null;
    }
    FieldProblem problems = null;
    try (JsonParser in = StrictJson.parser(json)) {
      in.nextToken();
      if (binding.body().isEmpty()) {
        problems = message.readFields(in, fields);
      } else if (in.currentToken() != JsonToken.VALUE_NULL) {
        int position = names.indexOf(binding.body().get());
        fields[position] = message.codecOf(position).read(in);
      }
      if (in.nextToken() != null) {
        throw FieldProblem.unreadable("unexpected trailing content after the JSON value")
            .after(problems);
      }
    }
    return problems;
  }

  /** Reads the JSON parts of a form, and returns their problems together with the earlier ones. */
  @Nullable FieldProblem readParts(
      @Nullable Object[] fields, Map<String, List<String>> parts, @Nullable FieldProblem earlier) {
    FieldProblem problems = earlier;
    for (Map.Entry<String, List<String>> part : parts.entrySet()) {
      int position = names.indexOf(part.getKey());
      try {
        readPart(fields, position, join(components.get(position).shape(), part.getValue()));
      } catch (IOException | RuntimeException thrown) {
        fields[position] = null;
        String name = message.mapping().components().get(position).name();
        problems = FieldProblem.whileReading(thrown).inField(name).after(problems);
      }
    }
    return problems;
  }

  private void readPart(@Nullable Object[] fields, int position, String json) throws IOException {
    try (JsonParser in = StrictJson.parser(json.getBytes(StandardCharsets.UTF_8))) {
      if (in.nextToken() != JsonToken.VALUE_NULL || message.codecOf(position).acceptsNull()) {
        fields[position] = message.codecOf(position).read(in);
      }
      if (in.nextToken() != null) {
        throw FieldProblem.unreadable("unexpected trailing content after the JSON value");
      }
    }
  }

  /** Returns the JSON text of a component. OpenAPI sends each element of an array as a part. */
  private static String join(Shape shape, List<String> texts) {
    if (shape instanceof Shape.Maybe maybe) {
      return join(maybe.value(), texts);
    }
    String first = texts.get(0).strip();
    if (texts.size() == 1
        && (!(shape instanceof Shape.Items) || first.startsWith("[") || first.equals("null"))) {
      return first;
    }
    if (shape instanceof Shape.Items) {
      return "[" + String.join(",", texts) + "]";
    }
    throw FieldProblem.unreadable(
        "specified " + texts.size() + " times, but only one value is allowed");
  }

  /** Fails if the body is bound to a required component that has no value. */
  void checkPresent(@Nullable Object[] fields, JsonBinding binding) {
    if (binding.body().isPresent()) {
      int position = names.indexOf(binding.body().get());
      if (fields[position] == RecordFields.UNREAD
          && (components.get(position).required()
              || message.mapping().components().get(position).required())) {
        throw FieldProblem.unreadable("the request body is missing");
      }
    }
  }

  /**
   * Returns whether the body is empty or a JSON {@code null}, which generated clients send for an
   * omitted body.
   */
  private static boolean isEmpty(byte[] json) {
    return json.length == 0 || Arrays.equals(json, NULL);
  }
}
