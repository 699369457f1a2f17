package io.actormesh.runtime.codec.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.DiscardedFields;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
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
  private boolean ignoresUnknown;
  private boolean readsReplies;
  private @Nullable JsonFieldWriter writer;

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
    ignoresUnknown = codecs.ignoresUnknown;
    readsReplies = codecs.readsReplies;
    if (readsReplies) {
      byName.clear();
      Stream.of(components).filter(this::isRead).forEach(field -> byName.put(field.name(), field));
    }
    writer = new JsonFieldWriter(mapping, codecs, target);
  }

  ObjectMapping mapping() {
    return mapping;
  }

  /** Returns the codec of the component at the given position. */
  JacksonValue codecOf(int component) {
    return values[component];
  }

  @Override
  public void write(JsonGenerator out, Object object) throws IOException {
    requireNonNull(writer).write(out, object);
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    @Nullable Object[] fields = newFieldArray();
    applyDefaults(fields, readFields(in, fields));
    try {
      return readsReplies ? shape.restore(fields) : shape.create(fields);
    } catch (RuntimeException e) {
      throw FieldProblem.rejectedBy(shape, e);
    }
  }

  /** Returns a new array for the component values, in which all entries are unread. */
  @Nullable Object[] newFieldArray() {
    @Nullable Object[] fields = new @Nullable Object[components.length];
    Arrays.fill(fields, RecordFields.UNREAD);
    return fields;
  }

  /**
   * Reads the fields of an object into the array. Entries for absent fields remain unread.
   *
   * @return the problems of the invalid fields, or null
   */
  @Nullable FieldProblem readFields(JsonParser in, @Nullable Object[] fields) throws IOException {
    expect(in, JsonToken.START_OBJECT, "an object");
    int next = 0;
    FieldProblem problems = null;
    boolean unknown = false;
    JsonStreamContext object = in.getParsingContext();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      JsonField field = find(name, next);
      try {
        if (field != null && isRead(field)) {
          readField(in, fields, field.component(), name);
          next = field.component() + 1;
        } else {
          unknown = true;
          skip(in, name, field);
        }
      } catch (FieldProblem problem) {
        problems = problem.after(problems);
        skipRest(in, object, problems);
      }
    }
    expect(in, JsonToken.END_OBJECT, "a field name");
    if (readsReplies
        && unknown
        && next == 0
        && problems == null
        && byName.values().stream().anyMatch(JsonField::required)) {
      // An unrelated object, such as a custom error with status 200, must not become a reply.
      throw FieldProblem.unreadable("the object has none of the fields of " + shape);
    }
    return problems;
  }

  /**
   * Moves to the end of an invalid value, or throws the problems if the next field cannot be
   * reached.
   */
  private static void skipRest(JsonParser in, JsonStreamContext object, FieldProblem problems) {
    try {
      while (!problems.isFinal() && in.currentToken() != null) {
        if (object.equals(in.getParsingContext()) && in.currentToken() != JsonToken.FIELD_NAME) {
          return;
        }
        in.nextToken();
      }
    } catch (IOException malformed) {
      throw FieldProblem.whileReading(malformed).after(problems);
    }
    throw problems;
  }

  private boolean isRead(JsonField field) {
    return readsReplies ? field.inReplies() : field.inRequests();
  }

  /** Returns the value of a component that a reply omits, or that an older server lacks. */
  private @Nullable Object missingInReply(int i) {
    JsonField field = components[i];
    boolean filtered = field.inclusion().mayOmitValues();
    Object value = AbsentValues.missingValue(shape, i, filtered);
    if (value == null && filtered && field.required() && field.shape().rawType() == String.class) {
      value = "";
    }
    return CompositeShape.isMissing(value) ? value : shape.missing(value);
  }

  private @Nullable JsonField find(String name, int next) {
    // Fast path: fields almost always arrive in declaration order.
    return next < components.length
            && isRead(components[next])
            && components[next].name().equals(name)
        ? components[next]
        : byName.get(name);
  }

  private void skip(JsonParser in, String name, @Nullable JsonField field) throws IOException {
    boolean rejected = field == null || field.input() == JsonField.Input.REJECTED;
    if (rejected && !readsReplies && !ignoresUnknown && !mapping.ignores(name)) {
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
      if (fields[i] != RecordFields.UNREAD) {
        throw FieldProblem.unreadable("duplicate field");
      }
      boolean isNull = in.nextToken() == JsonToken.VALUE_NULL;
      fields[i] = isNull && !values[i].acceptsNull() ? valueForNull(i) : values[i].read(in);
    } catch (IOException | RuntimeException thrown) {
      fields[i] = null;
      throw FieldProblem.whileReading(thrown).inField(name);
    }
  }

  private @Nullable Object valueForNull(int i) {
    if (readsReplies) {
      return AbsentValues.defaultValue(components[i].shape());
    }
    if (shape.components().get(i).required()
        || shape.declaration(i).nonNull()
        || AbsentValues.defaultValue(components[i].shape()) != null) {
      throw FieldProblem.unreadable("must not be null");
    }
    return null;
  }

  /**
   * Replaces each unread entry with its default value. Fails if a required field is missing, or if
   * there are earlier problems.
   */
  void applyDefaults(@Nullable Object[] fields, @Nullable FieldProblem earlier) {
    FieldProblem problems = earlier;
    for (int i = 0; i < fields.length; i++) {
      if (fields[i] == RecordFields.UNREAD) {
        if (!readsReplies && components[i].required()) {
          problems =
              FieldProblem.unreadable("missing").inField(components[i].name()).after(problems);
        }
        fields[i] = readsReplies ? missingInReply(i) : ExternalValues.missingValue(shape, i);
      }
    }
    if (problems != null) {
      throw problems;
    }
  }
}
