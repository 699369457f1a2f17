package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;

/**
 * The wire type of a field. It is stored in the low three bits of the field's tag, so that a reader
 * can skip unknown fields.
 */
enum KryoFieldFormat {
  VARINT(0, 0),
  FOUR_BYTES(1, 4),
  EIGHT_BYTES(2, 8),
  TWELVE_BYTES(3, 12),
  SIXTEEN_BYTES(4, 16),
  /** A varint length followed by that many bytes. The value's serializer writes both parts. */
  COUNTED(5, 0),
  /** A four-byte length followed by the value. The enclosing record writes the length. */
  CHUNK(6, 0);

  static final int MASK = 7;

  private static final KryoFieldFormat[] ALL = values();

  private final int bits;
  private final int size;

  KryoFieldFormat(int bits, int size) {
    this.bits = bits;
    this.size = size;
  }

  int bits() {
    return bits;
  }

  static KryoFieldFormat of(int header) {
    int bits = header & MASK;
    if (bits >= ALL.length) {
      throw FieldProblem.unreadable("malformed: unknown wire type");
    }
    return ALL[bits];
  }

  /** Writes an empty marker, which is either a varint of 0 or a zero-length chunk. */
  void writeEmpty(Output out) {
    if (this == CHUNK) {
      out.writeInt(0);
    } else {
      out.writeVarInt(0, true);
    }
  }

  /** Reads the next value and returns whether it is the marker written by {@link #writeEmpty}. */
  boolean readEmpty(Input in) {
    return this == CHUNK ? in.readInt() == 0 : in.readVarInt(true) == 0;
  }

  void skip(Input in) {
    switch (this) {
      case VARINT -> in.readVarLong(true);
      case COUNTED -> in.skip(KryoBounds.readCount(in, 1));
      case CHUNK -> in.skip(KryoBounds.readLength(in));
      case FOUR_BYTES, EIGHT_BYTES, TWELVE_BYTES, SIXTEEN_BYTES ->
          in.skip(KryoBounds.requireAvailable(in, size));
    }
  }
}
