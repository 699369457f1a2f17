package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Function;

/**
 * A thread's buffer for reading the positional format. It copies a payload to an array piece by
 * piece, and checks every length against the remaining bytes before anything is allocated.
 */
final class CompactInput {

  /** The size of the array, and the maximum argument of {@link #take}. */
  static final int CAPACITY = CompactOutput.CAPACITY;

  private static final ThreadLocal<CompactInput> THREAD_LOCAL =
      ThreadLocal.withInitial(CompactInput::new);

  /** The array, from which a caller may read the bytes that it has {@linkplain #take taken}. */
  final byte[] bytes = new byte[CAPACITY + Long.BYTES];

  final CompactTextReader text = new CompactTextReader(this);
  private ByteBuf source = Unpooled.EMPTY_BUFFER;

  /** The index of the first byte of {@link #source} that has not been copied. */
  private int sourceIndex;

  private int position;
  private int limit;
  private int depth;
  private boolean inUse;

  private CompactInput() {}

  /** Decodes a {@linkplain CompactCodec#isPositional positional} payload without changing it. */
  static <T> T decode(ByteBuf payload, Function<CompactInput, T> reader) {
    try {
      return decodeOnThisThread(payload, reader);
    } catch (StackOverflowError deepValue) {
      return LargeStack.call(() -> decodeOnThisThread(payload, reader));
    }
  }

  private static <T> T decodeOnThisThread(ByteBuf payload, Function<CompactInput, T> reader) {
    CompactInput shared = THREAD_LOCAL.get();
    // The constructor of a record may call the codec reentrantly.
    CompactInput in = shared.inUse ? new CompactInput() : shared;
    in.inUse = true;
    try {
      in.source = payload;
      in.sourceIndex = payload.readerIndex() + 1;
      in.position = 0;
      in.limit = 0;
      in.depth = 0;
      in.refill(0);
      T value = reader.apply(in);
      if (in.remaining() > 0) {
        throw FieldProblem.unreadable("unexpected trailing bytes after the value");
      }
      return value;
    } finally {
      in.source = Unpooled.EMPTY_BUFFER;
      in.inUse = false;
    }
  }

  static FieldProblem malformed(String problem) {
    return FieldProblem.unreadable("malformed: " + problem);
  }

  /** Starts a nested value; see {@link CompactOutput#enter}. */
  void enter() {
    if (++depth > CborCodec.MAX_NESTING) {
      throw malformed(CompactValue.TOO_DEEP);
    }
  }

  void leave() {
    depth--;
  }

  private int remaining() {
    return limit - position + source.writerIndex() - sourceIndex;
  }

  /** Consumes {@code length} bytes, and returns their index in the array. */
  int take(int length) {
    if (length > limit - position) {
      refill(length);
    }
    int start = position;
    position = start + length;
    return start;
  }

  private void refill(int required) {
    if (required > remaining()) {
      throw malformed("unexpected end of the input");
    }
    int kept = limit - position;
    int added = Math.min(CAPACITY - kept, source.writerIndex() - sourceIndex);
    System.arraycopy(bytes, position, bytes, 0, kept);
    source.getBytes(sourceIndex, bytes, kept, added);
    sourceIndex += added;
    position = 0;
    limit = kept + added;
  }

  /** Reads an unsigned byte. */
  int readByte() {
    return bytes[take(1)] & 0xFF;
  }

  boolean readBoolean() {
    int value = readByte();
    if (value > 1) {
      throw malformed("invalid boolean");
    }
    return value == 1;
  }

  /** Reads an unsigned number of one to eight bytes. */
  long readFixed(int length) {
    long word = (long) CompactOutput.LONG.get(bytes, take(length));
    return word & (-1L >>> (Long.SIZE - Byte.SIZE * length));
  }

  long readUnsigned() {
    int first = bytes[take(1)];
    return first >= 0 ? first : readLongVarint(first & 0x7F);
  }

  private long readLongVarint(int lowestBits) {
    // Most varints end within the next seven bytes, whose seven-bit groups are joined without a
    // loop.
    long word = (long) CompactOutput.LONG.get(bytes, position);
    int length = (Long.numberOfTrailingZeros(~word & 0x8080808080808080L) + 1) >> 3;
    if (length > Long.BYTES - 1 || length > limit - position || bytes[position + length - 1] == 0) {
      return readVarintBytes(lowestBits);
    }
    position += length;
    word &= 0x7F7F7F7F7F7F7F7FL >>> (Long.SIZE - Byte.SIZE * length);
    word = (word & 0x007F007F007F007FL) | (word & 0x7F007F007F007F00L) >>> 1;
    word = (word & 0x00003FFF00003FFFL) | (word & 0x3FFF00003FFF0000L) >>> 2;
    word = (word & 0x000000000FFFFFFFL) | (word & 0x0FFFFFFF00000000L) >>> 4;
    return word << 7 | lowestBits;
  }

  private long readVarintBytes(int lowestBits) {
    long value = lowestBits;
    for (int shift = 7; ; shift += 7) {
      int next = readByte();
      if (next == 0 || (shift == 63 && next > 1)) {
        throw malformed("overlong varint");
      }
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80) {
        return value;
      }
    }
  }

  long readSigned() {
    long zigzag = readUnsigned();
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  /** Reads a signed number that must be within the range of the named type. */
  long readSigned(String type, long min, long max) {
    long value = readSigned();
    if (value < min || value > max) {
      throw FieldProblem.unreadable("value is out of range for " + type);
    }
    return value;
  }

  /** Reads an index into a table of the given size. */
  int readIndex(int size) {
    long index = readUnsigned();
    if (index < 0 || index >= size) {
      throw malformed("unknown constant or subtype");
    }
    return (int) index;
  }

  /** Returns a number of elements, after checking that the input can contain them. */
  int checkCount(long count, int minBytesEach) {
    if (count < 0 || count > remaining() / minBytesEach) {
      throw malformed("a length exceeds the remaining input");
    }
    return (int) count;
  }

  byte[] readBytes() {
    return readBytes(checkCount(readUnsigned(), 1));
  }

  /** Reads a {@linkplain #checkCount checked} number of bytes. A large rest bypasses the array. */
  byte[] readBytes(int length) {
    byte[] value = new byte[length];
    int buffered = Math.min(length, limit - position);
    System.arraycopy(bytes, take(buffered), value, 0, buffered);
    if (buffered < length) {
      source.getBytes(sourceIndex, value, buffered, length - buffered);
      sourceIndex += length - buffered;
    }
    return value;
  }
}
