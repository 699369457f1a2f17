package io.actormesh.grpc.schema;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.codec.FieldProblem;
import java.util.Arrays;

/**
 * Writes one message in a single pass. Unlike {@code CodedOutputStream}, it does not need the size
 * of a nested message in advance. Not thread-safe.
 */
final class ProtoWriter {
  /** The maximum nesting depth, which also ends the recursion in a cyclic object graph. */
  static final int MAX_DEPTH = 300;

  private static final int INITIAL_CAPACITY = 128;
  private static final int MAX_VARINT_BYTES = 10;

  private byte[] bytes;
  private int position;
  private int depth;

  ProtoWriter(int headroom) {
    this.bytes = new byte[headroom + INITIAL_CAPACITY];
    this.position = headroom;
  }

  void tag(int number, int wireType) {
    varint(Integer.toUnsignedLong((number << 3) | wireType));
  }

  void varint(long value) {
    reserve(MAX_VARINT_BYTES);
    position = putVarint(position, value);
  }

  /** Writes the low {@code count} bytes of a value in little-endian order. */
  void fixed(long value, int count) {
    reserve(count);
    for (int i = 0; i < count; i++) {
      bytes[position++] = (byte) (value >>> (8 * i));
    }
  }

  void bytes(byte[] value) {
    varint(value.length);
    reserve(value.length);
    System.arraycopy(value, 0, bytes, position, value.length);
    position += value.length;
  }

  /** Starts a length-delimited value, and returns the argument for {@link #end}. */
  int begin() {
    if (++depth > MAX_DEPTH) {
      throw FieldProblem.unwritable("nested deeper than " + MAX_DEPTH + " levels");
    }
    reserve(1);
    return ++position;
  }

  /** Writes the length before the value, which is moved if the length needs several bytes. */
  void end(int start) {
    depth--;
    int length = position - start;
    int extra = (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(length | 1)) / 7;
    if (extra > 0) {
      reserve(extra);
      System.arraycopy(bytes, start, bytes, start + extra, length);
      position += extra;
    }
    putVarint(start - 1, length);
  }

  byte[] toByteArray() {
    return Arrays.copyOf(bytes, position);
  }

  @CanIgnoreReturnValue
  private int putVarint(int offset, long value) {
    int next = offset;
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      bytes[next++] = (byte) (rest | 0x80);
    }
    bytes[next] = (byte) rest;
    return next + 1;
  }

  private void reserve(int count) {
    if (count > bytes.length - position) {
      // The extra capacity avoids a second resize when a few more bytes follow a large value.
      int needed = Math.addExact(position + INITIAL_CAPACITY, count);
      bytes = Arrays.copyOf(bytes, Math.max(needed, bytes.length * 2));
    }
  }
}
