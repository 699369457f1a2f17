package io.actormesh.runtime.codec.kryo;

import static io.actormesh.runtime.codec.value.RecordFields.UNREAD;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.FieldNote;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.WireNames;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a record as a field count followed by a tag and a value for each field. Absent fields are
 * omitted. The reader skips unknown fields using the wire type in the low bits of the tag.
 */
class KryoRecord extends KryoValue {
  private static final int LENGTH_BYTES = 4;

  private static final int NOTE_HEADER =
      WireNames.tag(FieldNote.NAME) | KryoFieldFormat.COUNTED.bits();

  private final CompositeShape shape;
  private final RecordFields evolution;
  private final Component[] components;
  private KryoValue[] values = {};
  private boolean[] optional = {};
  private int[] headers = {};

  KryoRecord(CompositeShape shape) {
    super(KryoFieldFormat.CHUNK);
    this.shape = shape;
    this.evolution = new RecordFields(shape, false);
    this.components = shape.components().toArray(Component[]::new);
  }

  /**
   * Sets the serializers of the components. Must be called once before first use. This is separate
   * from the constructor because a record type can be recursive.
   */
  void init(List<KryoValue> componentValues) {
    values = new KryoValue[components.length];
    optional = new boolean[components.length];
    headers = new int[components.length];
    for (int i = 0; i < components.length; i++) {
      KryoValue value = componentValues.get(i);
      optional[i] = value instanceof KryoOptional;
      values[i] = value instanceof KryoOptional maybe ? maybe.value() : value;
      values[i] = values[i] instanceof KryoOptional nested ? nested.value() : values[i];
      headers[i] = components[i].tag() | values[i].wireType().bits();
    }
  }

  @Override
  public void write(Kryo kryo, Output out, Object instance) {
    Object record = shape.instanceToWrite(instance);
    int countOffset = out.position();
    int count = 0;
    out.writeByte(0);
    @Nullable Object[] all = evolution.hasNote() ? evolution.valuesOf(record) : null;
    if (all != null) {
      byte[] note = evolution.note(all);
      out.writeInt(NOTE_HEADER);
      out.writeVarInt(note.length, true);
      out.writeBytes(note);
      count++;
    }
    for (int i = 0; i < components.length; i++) {
      try {
        @Nullable Object value = all == null ? shape.value(record, i) : all[i];
        if (value != null && AbsentValues.isSent(shape, i, value)) {
          writeField(kryo, out, i, optional[i] ? ((Optional<?>) value).orElseThrow() : value);
          count++;
        } else if (value == null && AbsentValues.marksNull(shape, i)) {
          out.writeInt(nullMarker(components[i].tag()));
          out.writeVarInt(AbsentValues.isContainer(shape, i) ? 1 : 0, true);
          count++;
        }
      } catch (RuntimeException thrown) {
        throw SecretFields.inComponent(KryoCalls.whileWriting(thrown), shape, i);
      }
    }
    // The count fits in one byte because a record has at most 254 components. The buffer is fetched
    // again because it may have been reallocated.
    out.getBuffer()[countOffset] = (byte) count;
  }

  /**
   * Writes an explicit null for a component that distinguishes null from an absent value. The null
   * is encoded as an empty value whose wire type differs from the component's.
   */
  final void writeNull(Output out, int i) {
    KryoFieldFormat wireType = nullWireType(i);
    out.writeInt(components[i].tag() | wireType.bits());
    wireType.writeEmpty(out);
  }

  private KryoFieldFormat nullWireType(int i) {
    return values[i].wireType() == KryoFieldFormat.CHUNK
        ? KryoFieldFormat.VARINT
        : KryoFieldFormat.CHUNK;
  }

  void writeField(Kryo kryo, Output out, int i, Object value) {
    out.writeInt(headers[i]);
    if (values[i].wireType() != KryoFieldFormat.CHUNK) {
      values[i].write(kryo, out, value);
      return;
    }
    int lengthOffset = out.position();
    out.writeInt(0);
    kryo.writeObject(out, value, values[i]);
    int end = out.position();
    out.setPosition(lengthOffset);
    out.writeInt(end - lengthOffset - LENGTH_BYTES);
    out.setPosition(end);
  }

  @Override
  Object read(Kryo kryo, Input in) {
    @Nullable Object[] fields = readFields(kryo, in);
    try {
      return shape.restore(fields);
    } catch (RuntimeException rejected) {
      throw SecretFields.rejectedBy(shape, rejected, fields);
    }
  }

  /** Reads the values of all components, and applies the defaults of missing ones. */
  @Nullable Object[] readFields(Kryo kryo, Input in) {
    @Nullable Object[] fields = evolution.unread();
    FieldNote note = FieldNote.ABSENT;
    boolean unknown = false;
    int next = 0;
    for (int remaining = in.readByte() & 0xff; remaining > 0; remaining--) {
      int header = in.readInt();
      int position = header == NOTE_HEADER ? -1 : position(header & ~KryoFieldFormat.MASK, next);
      if (position >= 0) {
        readField(kryo, in, header, position, fields);
        next = position + 1;
      } else if (header == NOTE_HEADER) {
        note = FieldNote.parse(in.readBytes(KryoBounds.readCount(in, 1)));
      } else {
        unknown |= !readOther(kryo, in, header, note, fields);
      }
    }
    evolution.complete(fields, note, unknown ? "an unknown field" : null, null);
    return fields;
  }

  /** Converts a tag to the header of its null marker, whose wire type is a varint, and back. */
  private static int nullMarker(int tag) {
    return tag ^ ~KryoFieldFormat.MASK;
  }

  /** Reads an alias or a null marker, or skips the field. Returns false if the field is unknown. */
  private boolean readOther(
      Kryo kryo, Input in, int header, FieldNote note, @Nullable Object[] fields) {
    int marked = evolution.position(nullMarker(header), note);
    if (marked >= 0) {
      boolean wasContainer = in.readVarInt(true) == 1;
      if (fields[marked] == UNREAD && AbsentValues.acceptsNull(shape, marked, wasContainer)) {
        fields[marked] = null;
      }
      return true;
    }
    int tag = header & ~KryoFieldFormat.MASK;
    int position = evolution.position(tag, note);
    if (position >= 0 && fields[position] == UNREAD) {
      int renamed = components[position].tag() | (header & KryoFieldFormat.MASK);
      readField(kryo, in, renamed, position, fields);
    } else {
      KryoFieldFormat.of(header).skip(in);
    }
    return !evolution.isUnknown(tag, note);
  }

  private int position(int tag, int next) {
    // Fast path: fields almost always arrive in declaration order.
    if (next < components.length && components[next].tag() == tag) {
      return next;
    }
    for (int i = 0; i < components.length; i++) {
      if (components[i].tag() == tag) {
        return i;
      }
    }
    return -1;
  }

  private void readField(Kryo kryo, Input in, int header, int i, @Nullable Object[] fields) {
    try {
      if (fields[i] != UNREAD && !evolution.hasAlias(i)) {
        throw FieldProblem.unreadable("duplicate field");
      }
      if (header != headers[i]) {
        Object explicitNull = readNull(in, header, i);
        fields[i] =
            explicitNull == null ? AbsentValues.defaultValue(components[i].shape()) : explicitNull;
        return;
      }
      Object value =
          values[i].wireType() == KryoFieldFormat.CHUNK
              ? readChunk(kryo, in, values[i])
              : values[i].read(kryo, in);
      fields[i] = optional[i] ? wrapOptional(i, value) : value;
    } catch (RuntimeException thrown) {
      throw SecretFields.inComponent(FieldProblem.whileReading(thrown), shape, i);
    }
  }

  private @Nullable Object readNull(Input in, int header, int i) {
    KryoFieldFormat wireType = KryoFieldFormat.of(header);
    if (wireType != nullWireType(i) || !wireType.readEmpty(in)) {
      throw FieldProblem.unreadable(
          "expected wire type " + values[i].wireType() + ", found " + wireType);
    }
    return valueForNull(i);
  }

  /**
   * Returns the value to use when component {@code i} is an explicit null on the wire, or null to
   * treat the component as absent.
   */
  @Nullable Object valueForNull(int i) {
    return null;
  }

  /** Wraps the decoded value of the optional component {@code i}. */
  Optional<?> wrapOptional(int i, Object value) {
    return Optional.of(value);
  }

  /**
   * Reads a length-prefixed value. The serializer cannot read past the end of the chunk and must
   * consume all of its bytes.
   */
  private static Object readChunk(Kryo kryo, Input in, KryoValue value) {
    int length = KryoBounds.readLength(in);
    int outerLimit = in.limit();
    int end = in.position() + length;
    in.setLimit(end);
    Object result = kryo.readObject(in, Object.class, value);
    if (in.position() != end) {
      throw FieldProblem.unreadable("malformed: unexpected trailing bytes after the value");
    }
    in.setLimit(outerLimit);
    return result;
  }
}
