package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.FormerNames;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes records as CBOR maps. */
final class JacksonRecord extends JacksonValue {
  /**
   * The marker for a field that has not been read. Null cannot be the marker because it is a valid
   * field value.
   */
  static final Object UNREAD = new Object();

  /** The prefix of the field that marks a component as null. */
  private static final String NULL_MARKER = "!";

  private final CompositeShape shape;

  private final Component[] components;
  private final SerializedString[] names;
  private final Map<String, Integer> positions = new HashMap<>();
  private JacksonValue[] values = {};

  JacksonRecord(CompositeShape shape, JacksonFormat format) {
    this.shape = shape;

    this.components = shape.components().toArray(Component[]::new);
    this.names = new SerializedString[components.length];
    for (int i = 0; i < components.length; i++) {
      names[i] = new SerializedString(components[i].name());
      positions.put(components[i].name(), i);
      if (format == JacksonFormat.STORED) {
        for (String former : FormerNames.ofComponent(shape, i)) {
          positions.putIfAbsent(former, i);
        }
      }
    }
  }

  /**
   * Sets the codecs of the components. Must be called once before first use. This is separate from
   * the constructor because a record type can be recursive.
   */
  void init(List<JacksonValue> componentValues) {
    values = componentValues.toArray(JacksonValue[]::new);
  }

  @Override
  void write(JsonGenerator out, Object record) throws IOException {
    out.writeStartObject();
    for (int i = 0; i < components.length; i++) {
      try {
        writeComponent(out, i, shape.value(record, i));
      } catch (IOException | RuntimeException thrown) {
        throw SecretFields.inComponent(FieldProblem.whileWriting(thrown), shape, i);
      }
    }
    out.writeEndObject();
  }

  private void writeComponent(JsonGenerator out, int i, @Nullable Object value) throws IOException {
    if (value != null && AbsentValues.isSent(shape, value)) {
      out.writeFieldName(names[i]);
      values[i].write(out, value);
    } else if (value == null && AbsentValues.marksNull(shape, i)) {
      out.writeBooleanField(NULL_MARKER + components[i].name(), AbsentValues.isContainer(shape, i));
    }
  }

  @Override
  Object read(JsonParser in) throws IOException {
    @Nullable Object[] fields = newFieldArray();
    readFields(in, fields);
    return create(applyDefaults(fields));
  }

  /** Returns a new array for the field values, with every entry set to {@link #UNREAD}. */
  @Nullable Object[] newFieldArray() {
    @Nullable Object[] fields = new @Nullable Object[components.length];
    Arrays.fill(fields, UNREAD);
    return fields;
  }

  /**
   * Reads the fields of an object into the array. Entries for absent fields remain {@link #UNREAD}.
   */
  void readFields(JsonParser in, @Nullable Object[] fields) throws IOException {
    expect(in, JsonToken.START_OBJECT, "an object");
    int next = 0;
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      int position = position(name, next);
      if (position < 0) {
        readUnknown(in, name, fields);
      } else {
        readField(in, fields, position);
        next = position + 1;
      }
    }
    expect(in, JsonToken.END_OBJECT, "a field name");
  }

  private void readUnknown(JsonParser in, String name, @Nullable Object[] fields)
      throws IOException {
    boolean wasContainer = in.nextToken() == JsonToken.VALUE_TRUE;
    in.skipChildren();
    int marked = name.startsWith(NULL_MARKER) ? position(name.substring(1)) : -1;
    if (marked >= 0 && AbsentValues.acceptsNull(shape, marked, wasContainer)) {
      fields[marked] = null;
    }
  }

  /** Replaces each unread field with its default value. */
  @Nullable Object[] applyDefaults(@Nullable Object[] fields) {
    for (int i = 0; i < fields.length; i++) {
      if (fields[i] == UNREAD) {

        fields[i] = shape.missing(AbsentValues.missingValue(shape, i, false));
      }
    }
    return fields;
  }

  /** Returns the index of the named component, or -1 if there is no such component. */
  int position(String name) {
    return positions.getOrDefault(name, -1);
  }

  private int position(String name, int next) {
    // Fast path: fields almost always arrive in declaration order.
    return next < components.length && components[next].name().equals(name) ? next : position(name);
  }

  private void readField(JsonParser in, @Nullable Object[] fields, int i) {
    try {
      if (fields[i] != UNREAD) {
        throw FieldProblem.unreadable("duplicate field");
      }
      boolean isNull = in.nextToken() == JsonToken.VALUE_NULL;
      fields[i] =
          isNull && !values[i].acceptsNull()
              ? AbsentValues.defaultValue(components[i].shape())
              : values[i].read(in);
    } catch (IOException | RuntimeException thrown) {
      throw SecretFields.inComponent(FieldProblem.whileReading(thrown), shape, i);
    }
  }

  private Object create(@Nullable Object[] fields) {
    try {
      return shape.restore(fields);
    } catch (RuntimeException e) {
      throw SecretFields.rejectedBy(shape, e);
    }
  }
}
