package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A reusable output stream that writes each message to a new Netty buffer with a size limit. */
public final class BufferSink extends OutputStream {

  /**
   * The maximum size of a message that is copied to a plain array. For a small message, the array
   * costs less than a pooled buffer, which another thread would have to return to the pool.
   */
  private static final int MAX_UNPOOLED_BYTES = 256;

  private ByteBufAllocator allocator = UnpooledByteBufAllocator.DEFAULT;
  private int maxBytes;
  private @Nullable ByteBuf buffer;

  public void reset(ByteBufAllocator newAllocator, int newMaxBytes) {
    allocator = newAllocator;
    maxBytes = newMaxBytes;
  }

  @Override
  public void write(int value) {
    ensureWritable(1).writeByte(value);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (buffer == null && length > 0 && length <= Math.min(MAX_UNPOOLED_BYTES, maxBytes)) {
      buffer = Unpooled.wrappedBuffer(Arrays.copyOfRange(bytes, offset, offset + length));
    } else {
      ensureWritable(length).writeBytes(bytes, offset, length);
    }
  }

  /** Makes room for {@code length} more bytes, or for as many as the limit allows. */
  public void reserve(long length) {
    int written = buffer == null ? 0 : buffer.writerIndex();
    var unused = ensureWritable((int) Math.min(length, maxBytes - written));
  }

  /** Sets bits in a byte that has been written. */
  public void setBits(int index, int bits) {
    ByteBuf written = ensureWritable(0);
    written.setByte(index, written.getByte(index) | bits);
  }

  /** Returns the written bytes. The caller takes ownership of the buffer. */
  public ByteBuf take() {
    ByteBuf taken = ensureWritable(0);
    buffer = null;
    return taken;
  }

  /** Releases the buffer unless {@link #take} has already transferred its ownership. */
  public void discard() {
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
  }

  public static FieldProblem tooLarge(int maxBytes) {
    return new FieldProblem(
        CodecException.Problem.TOO_LARGE,
        "encoded size exceeds the limit of " + maxBytes + " bytes");
  }

  private ByteBuf ensureWritable(int length) {
    ByteBuf current = buffer;
    int written = current == null ? 0 : current.writerIndex();
    if (length > maxBytes - written) {
      throw tooLarge(maxBytes);
    }
    if (current == null || length > current.writableBytes()) {
      current = grow(allocator, current, length);
      buffer = current;
    }
    return current;
  }

  /**
   * Returns a buffer with the contents of {@code current} and room for {@code length} more bytes.
   * If direct memory is exhausted, the buffer is on the heap: a message counts against a memory
   * budget only after it is encoded, and the error would make Pekko stop the JVM.
   */
  public static ByteBuf grow(ByteBufAllocator allocator, @Nullable ByteBuf current, int length) {
    int capacity = current == null ? length : current.writerIndex() + length;
    ByteBuf larger;
    try {
      // The first part of a message may be in a plain array, which cannot grow.
      if (current != null && length <= current.maxWritableBytes()) {
        return current.ensureWritable(length);
      }
      larger = allocator.buffer(capacity);
    } catch (OutOfMemoryError exhausted) {
      larger = Unpooled.buffer(capacity);
    }
    if (current != null) {
      larger.writeBytes(current);
      current.release();
    }
    return larger;
  }
}
