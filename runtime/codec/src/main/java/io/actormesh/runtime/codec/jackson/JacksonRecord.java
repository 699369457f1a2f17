package io.actormesh.runtime.codec.jackson;

import static io.actormesh.runtime.codec.value.RecordFields.UNREAD;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.codec.value.FieldNote;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.WireNames;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes records as CBOR maps. */
final class JacksonRecord extends JacksonValue {
  /** The prefix of the field that marks a component as null. */
  private static final String NULL_MARKER = "!";

  private static final SerializedString NOTE = new SerializedString(FieldNote.NAME);

  private final CompositeShape shape;
  private final boolean stored;
  private final RecordFields fields;
  private final Component[] components;
  private final SerializedString[] names;
  private final Map<String, Integer> positions = new HashMap<>();
  private JacksonValue[] values = {};

  JacksonRecord(CompositeShape shape, JacksonFormat format) {
    this.shape = shape;
    this.stored = format == JacksonFormat.STORED;
    this.fields = new RecordFields(shape, stored);
    this.components = shape.components().toArray(Component[]::new);
    this.names = new SerializedString[components.length];
    for (int i = 0; i < components.length; i++) {
      names[i] = new SerializedString(components[i].name());
      positions.put(components[i].name(), i);
    }
  }

  /**
   * Sets the codecs of the components. Must be called once before first use. This is separate from
   * the constructor because a record type can be recursive.
   */
  void init(List<JacksonValue> componentValues) {
    values = componentValues.toArray(JacksonValue[]::new);
  }

  /** Returns whether an encoded field is the null marker of a component. */
  static boolean isNullMarker(String name) {
    return name.startsWith(NULL_MARKER);
  }

  /** Returns the tag of the component that an encoded field holds or marks as null. */
  static int tagOf(String name) {
    return WireNames.tag(isNullMarker(name) ? name.substring(NULL_MARKER.length()) : name);
  }

  @Override
  public void write(JsonGenerator out, Object instance) throws IOException {
    Object record = shape.instanceToWrite(instance);
    out.writeStartObject();
    @Nullable Object[] all = fields.hasNote() ? fields.valuesOf(record) : null;
    if (all != null) {
      out.writeFieldName(NOTE);
      out.writeBinary(fields.note(all));
    }
    for (int i = 0; i < components.length; i++) {
      try {
        writeComponent(out, i, all == null ? shape.value(record, i) : all[i]);
      } catch (IOException | RuntimeException thrown) {
        throw SecretFields.inComponent(FieldProblem.whileWriting(thrown), shape, i);
      }
    }
    out.writeEndObject();
  }

  private void writeComponent(JsonGenerator out, int i, @Nullable Object value) throws IOException {
    if (value != null && AbsentValues.isSent(shape, i, value)) {
      out.writeFieldName(names[i]);
      values[i].write(out, value);
    } else if (value == null && AbsentValues.marksNull(shape, i)) {
      out.writeBooleanField(NULL_MARKER + components[i].name(), AbsentValues.isContainer(shape, i));
    }
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    return create(readFields(in));
  }

  /** Reads a record with one component from the bare value of that component. */
  Object readWrapped(JsonParser in) throws IOException {
    return create(new Object[] {values[0].read(in)});
  }

  /** Reads the values of all components, and applies the defaults of missing ones. */
  @Nullable Object[] readFields(JsonParser in) throws IOException {
    expect(in, JsonToken.START_OBJECT, "an object");
    @Nullable Object[] read = fields.unread();
    FieldNote note = FieldNote.ABSENT;
    String unknown = null;
    int next = 0;
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      int position = position(name, next);
      if (position >= 0) {
        if (read[position] != UNREAD) {
          unknown = name;
        }
        readField(in, read, position);
        next = position + 1;
      } else if (name.equals(FieldNote.NAME)) {
        note = readNote(in);
      } else if (!readOther(in, name, note, read)) {
        unknown = name;
      }
    }
    expect(in, JsonToken.END_OBJECT, "a field name");
    fields.complete(
        read,
        note,
        unknown == null ? null : "the field " + FieldProblem.quote(unknown),
        stored ? Drift.of(in) : null);
    return read;
  }

  /** Reads the value of the field that holds a note. */
  static FieldNote readNote(JsonParser in) throws IOException {
    boolean isBytes = in.nextToken() == JsonToken.VALUE_EMBEDDED_OBJECT;
    in.skipChildren();
    return isBytes ? FieldNote.parse(in.getBinaryValue()) : FieldNote.ABSENT;
  }

  /** Reads an alias or a null marker, or skips the field. Returns false if the field is unknown. */
  private boolean readOther(JsonParser in, String name, FieldNote note, @Nullable Object[] read)
      throws IOException {
    int tag = tagOf(name);
    int position = fields.position(tag, note);
    boolean unread = position >= 0 && read[position] == UNREAD;
    if (unread && !isNullMarker(name)) {
      readField(in, read, position);
      return true;
    }
    boolean wasContainer = in.nextToken() == JsonToken.VALUE_TRUE;

    Drift drift =
        stored && !isNullMarker(name) && fields.isUnknown(tag, note) ? Drift.of(in) : null;
    if (drift == null) {
      in.skipChildren();
    } else {
      boolean unset = skipValue(in) && !note.isExplicit(tag);
      drift.onSkippedValue(shape.toString(), name, unset || fields.ignoresUnknown());
    }
    if (unread && AbsentValues.acceptsNull(shape, position, wasContainer)) {
      read[position] = null;
    }
    return position >= 0 ? unread : !fields.isUnknown(tag, note);
  }

  /** Skips the current value, and returns whether it is null, zero, false or an empty container. */
  private static boolean skipValue(JsonParser in) throws IOException {
    JsonToken first = in.currentToken();
    if (first == null || !first.isStructStart()) {
      return first == JsonToken.VALUE_NULL
          || first == JsonToken.VALUE_FALSE
          || (first != null && first.isNumeric() && isZero(in));
    }
    boolean empty = true;
    for (JsonToken next = in.nextToken();
        next != null && !next.isStructEnd();
        next = in.nextToken()) {
      empty = false;
      in.skipChildren();
    }
    return empty;
  }

  private static boolean isZero(JsonParser in) throws IOException {
    Number number = in.getNumberValue();
    return number instanceof BigDecimal decimal ? decimal.signum() == 0 : number.doubleValue() == 0;
  }

  private int position(String name, int next) {
    // Fast path: fields almost always arrive in declaration order.
    return next < components.length && components[next].name().equals(name)
        ? next
        : positions.getOrDefault(name, -1);
  }

  private void readField(JsonParser in, @Nullable Object[] read, int i) {
    try {
      if (read[i] != UNREAD && !fields.hasAlias(i)) {
        throw FieldProblem.unreadable("duplicate field");
      }
      boolean isNull = in.nextToken() == JsonToken.VALUE_NULL;
      read[i] =
          isNull && !values[i].acceptsNull()
              ? AbsentValues.defaultValue(components[i].shape())
              : values[i].read(in);
    } catch (IOException | RuntimeException thrown) {
      throw SecretFields.inComponent(FieldProblem.whileReading(thrown), shape, i);
    }
  }

  private Object create(@Nullable Object[] read) {
    try {
      return shape.restore(read);
    } catch (RuntimeException e) {
      throw SecretFields.rejectedBy(shape, e, read);
    }
  }
}
