package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.value.BufferSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * A thread's buffer for writing the positional format. Values are written to an array, which is
 * moved to the message's Netty buffer whenever it is full. Numbers are little-endian.
 */
final class CompactOutput {

  /** The size of the array, and the maximum argument of {@link #reserve}. */
  static final int CAPACITY = 16 * 1024;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int MAX_VARINT_BYTES = 10;

  /** The room for the fields that may follow a large value, which saves growing the buffer. */
  private static final int SLACK_BYTES = 256;

  private static final ThreadLocal<CompactOutput> THREAD_LOCAL =
      ThreadLocal.withInitial(CompactOutput::new);

  /**
   * The array, to which a caller may write the bytes that it has {@linkplain #reserve reserved}.
   */
  final byte[] bytes = new byte[CAPACITY];

  /** The index of the next byte in {@link #bytes}. */
  int position;

  final CompactTextWriter text = new CompactTextWriter(this);
  private final BufferSink sink = new BufferSink();
  private int movedBytes;
  private int depth;
  private boolean inUse;

  private CompactOutput() {}

  /** Encodes a value as a payload, which the caller must release. */
  static ByteBuf encode(
      CompactValue type, @Nullable Object value, ByteBufAllocator allocator, int maxBytes) {
    CompactOutput shared = THREAD_LOCAL.get();
    // An accessor of a record may call the codec reentrantly.
    CompactOutput out = shared.inUse ? new CompactOutput() : shared;
    out.inUse = true;
    try {
      out.sink.reset(allocator, maxBytes);
      out.position = 0;
      out.movedBytes = 0;
      out.depth = 0;
      out.writeByte(CompactCodec.MARKER);
      type.write(out, CompactValue.nonNull(value));
      out.move();
      return out.sink.take();
    } finally {
      out.sink.discard();
      out.inUse = false;
    }
  }

  /** Starts a nested value. It counts the same levels as CBOR, so both have the same limit. */
  void enter() {
    if (++depth > CborCodec.MAX_NESTING) {
      throw FieldProblem.unwritable(CompactValue.TOO_DEEP);
    }
  }

  void leave() {
    depth--;
  }

  /** Makes room for {@code length} bytes in the array, and returns their index. */
  int reserve(int length) {
    if (length > CAPACITY - position) {
      move();
    }
    return position;
  }

  /** Announces about {@code length} more bytes, so that the message's buffer grows only once. */
  void expect(long length) {
    if (length > CAPACITY - position) {
      sink.reserve(position + length + SLACK_BYTES);
    }
  }

  private void move() {
    if (position > 0) {
      sink.write(bytes, 0, position);
      movedBytes += position;
      position = 0;
    }
  }

  /** Writes up to eight zero bytes, and returns their offset for {@link #setBits}. */
  int writePlaceholder(int length) {
    int start = reserve(Long.BYTES);
    LONG.set(bytes, start, 0L);
    position = start + length;
    return movedBytes + start;
  }

  /** Sets bits in the byte at an offset in the message. */
  void setBits(int offset, int bits) {
    if (offset >= movedBytes) {
      bytes[offset - movedBytes] |= (byte) bits;
    } else {
      sink.setBits(offset, bits);
    }
  }

  void writeByte(int value) {
    int start = reserve(1);
    bytes[start] = (byte) value;
    position = start + 1;
  }

  void writeFixed32(int value) {
    int start = reserve(Integer.BYTES);
    INT.set(bytes, start, value);
    position = start + Integer.BYTES;
  }

  void writeFixed64(long value) {
    int start = reserve(Long.BYTES);
    LONG.set(bytes, start, value);
    position = start + Long.BYTES;
  }

  /** Writes a varint: seven bits per byte, starting with the lowest. */
  void writeUnsigned(long value) {
    int index = reserve(MAX_VARINT_BYTES);
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      bytes[index++] = (byte) (rest | 0x80);
    }
    bytes[index] = (byte) rest;
    position = index + 1;
  }

  /** Writes a varint in zigzag encoding, so that small negative numbers are short. */
  void writeSigned(long value) {
    writeUnsigned((value << 1) ^ (value >> 63));
  }

  /** Writes the length and the content of an array. A large one bypasses this object's array. */
  void writeBytes(byte[] value) {
    writeUnsigned(value.length);
    if (value.length <= CAPACITY - position) {
      System.arraycopy(value, 0, bytes, position, value.length);
      position += value.length;
    } else {
      expect(value.length);
      move();
      sink.write(value, 0, value.length);
      movedBytes += value.length;
    }
  }
}
