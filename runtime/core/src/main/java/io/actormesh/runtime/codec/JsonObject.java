package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import io.actormesh.runtime.codec.mapping.Inclusion;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Encodes a record or class as a JSON object, as described by its {@link ObjectMapping}. */
final class JsonObject extends JacksonValue {
  private final ObjectMapping mapping;
  private final CompositeShape shape;
  private final JsonField[] components;
  private final Map<String, JsonField> byName;
  private final DiscardedFields discarded;
  private JacksonValue[] values = {};
  private Output[] outputs = {};

  /**
   * A field to write.
   *
   * @param direct whether the component is read directly, without a getter
   * @param omits the rule for omitting a value, or null for the default rule
   */
  private record Output(
      JsonField field,
      SerializedString name,
      JacksonValue codec,
      boolean direct,
      @Nullable Predicate<@Nullable Object> omits) {}

  JsonObject(ObjectMapping mapping) {
    this.mapping = mapping;
    this.shape = mapping.shape();
    this.components = mapping.components().toArray(JsonField[]::new);
    this.byName = new HashMap<>(mapping.byRequestName());
    this.discarded = new DiscardedFields(shape);
  }

  /** Creates the codecs of the fields. Must be called once before first use. */
  void init(JsonValues codecs, JsonTarget target) {
    values =
        Stream.of(components).map(each -> codecs.of(each.shape())).toArray(JacksonValue[]::new);
    outputs =
        mapping.fields().stream()
            .filter(field -> isWritten(field, target))
            .map(field -> output(field, codecs, target))
            .toArray(Output[]::new);
  }

  private boolean isWritten(JsonField field, JsonTarget target) {
    return switch (target) {
      case REPLY -> field.inReplies();
      case REQUEST -> field.inRequests();
      case DIAGNOSTIC ->
          shape.rawType().isEnum()
              ? field.inReplies()
              : field.component() != JsonField.COMPUTED
                  && field.output() != JsonField.Output.SECRET;
    };
  }

  private Output output(JsonField field, JsonValues codecs, JsonTarget target) {
    boolean reply = target == JsonTarget.REPLY;
    return new Output(
        field,
        new SerializedString(target == JsonTarget.DIAGNOSTIC ? field.javaName() : field.name()),
        field.component() == JsonField.COMPUTED
            ? codecs.of(field.shape())
            : values[field.component()],
        !reply || field.getter() == null,
        reply && !field.inclusion().equals(Inclusion.NON_ABSENT)
            ? field.inclusion().omits()
            : null);
  }

  ObjectMapping mapping() {
    return mapping;
  }

  /** Returns the codec of the component at the given position. */
  JacksonValue codecOf(int component) {
    return values[component];
  }

  @Override
  void write(JsonGenerator out, Object object) throws IOException {
    out.writeStartObject();
    for (Output output : outputs) {
      try {
        JsonField field = output.field();
        writeField(
            out,
            output,
            output.direct() ? shape.value(object, field.component()) : field.value(shape, object));
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).inField(output.name().getValue());
      }
    }
    out.writeEndObject();
  }

  private static void writeField(JsonGenerator out, Output output, @Nullable Object value)
      throws IOException {
    Predicate<@Nullable Object> omits = output.omits();
    boolean omitted =
        omits == null
            ? value == null || (output.codec().acceptsNull() && AbsentValues.isAbsent(value))
            : omits.test(value);
    if (omitted) {
      return;
    }
    out.writeFieldName(output.name());
    if (value == null) {
      out.writeNull();
    } else {
      output.codec().write(out, value);
    }
  }

  @Override
  Object read(JsonParser in) throws IOException {
    @Nullable Object[] fields = newFieldArray();
    readFields(in, fields);
    applyDefaults(fields);
    try {
      return shape.create(fields);
    } catch (RuntimeException e) {
      throw FieldProblem.rejectedBy(shape, e);
    }
  }

  /** Returns a new array for the component values, in which all entries are unread. */
  @Nullable Object[] newFieldArray() {
    @Nullable Object[] fields = new @Nullable Object[components.length];
    Arrays.fill(fields, JacksonRecord.UNREAD);
    return fields;
  }

  /** Reads the fields of an object into the array. Entries for absent fields remain unread. */
  void readFields(JsonParser in, @Nullable Object[] fields) throws IOException {
    expect(in, JsonToken.START_OBJECT, "an object");
    int next = 0;
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      JsonField field = find(name, next);
      if (field != null && field.inRequests()) {
        readField(in, fields, field.component(), name);
        next = field.component() + 1;
      } else {
        skip(in, name, field);
      }
    }
    expect(in, JsonToken.END_OBJECT, "a field name");
  }

  private @Nullable JsonField find(String name, int next) {
    // Fast path: fields almost always arrive in declaration order.
    return next < components.length
            && components[next].inRequests()
            && components[next].name().equals(name)
        ? components[next]
        : byName.get(name);
  }

  private void skip(JsonParser in, String name, @Nullable JsonField field) throws IOException {
    boolean rejected = field == null || field.input() == JsonField.Input.REJECTED;
    if (rejected && !mapping.ignores(name)) {
      String problem = field != null && field.inReplies() ? "read-only field" : "unknown field";
      throw FieldProblem.unreadable(problem).inField(FieldProblem.sanitize(name));
    }
    if (field != null) {
      discarded.record(field);
    }
    in.nextToken();
    in.skipChildren();
  }

  private void readField(JsonParser in, @Nullable Object[] fields, int i, String name) {
    try {
      if (fields[i] != JacksonRecord.UNREAD) {
        throw FieldProblem.unreadable("duplicate field");
      }
      boolean isNull = in.nextToken() == JsonToken.VALUE_NULL;
      fields[i] = isNull && !values[i].acceptsNull() ? valueForNull(i) : values[i].read(in);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).inField(name);
    }
  }

  private @Nullable Object valueForNull(int i) {
    if (shape.components().get(i).required()
        || AbsentValues.defaultValue(components[i].shape()) != null) {
      throw FieldProblem.unreadable("must not be null");
    }
    return null;
  }

  /** Replaces each unread entry with its default value. Fails if a required field is missing. */
  void applyDefaults(@Nullable Object[] fields) {
    for (int i = 0; i < fields.length; i++) {
      if (fields[i] == JacksonRecord.UNREAD) {
        if (components[i].required()) {
          throw FieldProblem.unreadable("missing").inField(components[i].name());
        }
        fields[i] =
            shape.declaration(i).assigned()
                ? CompositeShape.INITIAL_VALUE
                : AbsentValues.defaultValue(components[i].shape());
      }
    }
  }
}
