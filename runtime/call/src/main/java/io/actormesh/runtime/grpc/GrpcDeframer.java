package io.actormesh.runtime.grpc;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a byte stream into gRPC messages. The buffer grows with the bytes that have arrived, so a
 * declared length alone allocates nothing. Not thread-safe.
 */
public final class GrpcDeframer {

  private static final byte[] EMPTY = {};

  private final int maxBytes;
  private int prefixBytes;
  private long prefix;
  private byte[] buffer = EMPTY;
  private int filled;

  /** Creates a deframer for messages of at most {@code maxBytes} bytes. */
  public GrpcDeframer(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Consumes input up to the end of the next message. The message may share the input's array.
   *
   * @return the message, or null if the input was consumed without completing one
   * @throws GrpcFramingException if the prefix is invalid or declares too large a message
   */
  public @Nullable GrpcMessage read(ByteBuffer input) {
    while (prefixBytes < GrpcMessage.PREFIX_LENGTH) {
      if (!input.hasRemaining()) {
        return null;
      }
      prefix = prefix << Byte.SIZE | (input.get() & 0xff);
      prefixBytes++;
    }
    int length = checkedLength();
    if (filled == 0 && input.remaining() >= length && input.hasArray()) {
      int offset = input.arrayOffset() + input.position();
      input.position(input.position() + length);
      return complete(input.array(), offset, length);
    }
    int count = Math.min(length - filled, input.remaining());
    if (filled + count > buffer.length) {
      buffer = Arrays.copyOf(buffer, (int) Math.min(length, 2L * (filled + count)));
    }
    input.get(buffer, filled, count);
    filled += count;
    return filled == length ? complete(buffer, 0, length) : null;
  }

  private int checkedLength() {
    long flag = prefix >>> Integer.SIZE;
    long length = prefix & 0xffff_ffffL;
    if (flag > 1) {
      throw new GrpcFramingException(
          "Invalid compressed flag " + flag + " in a gRPC message (expected: 0 or 1).", false);
    }
    if (length > maxBytes) {
      throw new GrpcFramingException(
          "The gRPC message of " + length + " bytes exceeds the limit of " + maxBytes + " bytes.",
          true);
    }
    return (int) length;
  }

  private GrpcMessage complete(byte[] bytes, int offset, int length) {
    boolean compressed = prefix >>> Integer.SIZE == 1;
    prefix = 0;
    prefixBytes = 0;
    buffer = EMPTY;
    filled = 0;
    return new GrpcMessage(bytes, offset, length, compressed);
  }

  /** Returns the size of the buffer for the incomplete message. */
  public int bufferedBytes() {
    return buffer.length;
  }

  /**
   * Checks that the stream has ended between two messages.
   *
   * @throws GrpcFramingException if a message is incomplete
   */
  public void end() {
    if (prefixBytes > 0) {
      throw new GrpcFramingException("The stream ended in the middle of a gRPC message.", false);
    }
  }
}
