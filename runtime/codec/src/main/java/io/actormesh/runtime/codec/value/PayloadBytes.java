package io.actormesh.runtime.codec.value;

import io.netty.buffer.ByteBuf;

/**
 * Exposes a payload to decoders as a byte array. Uses the buffer's backing array if there is one,
 * and otherwise copies the payload into a reusable thread-local array.
 */
public final class PayloadBytes {
  private static final int MAX_RETAINED_BYTES = 64 * 1024;
  private static final ThreadLocal<PayloadBytes> THREAD_LOCAL =
      ThreadLocal.withInitial(PayloadBytes::new);

  private byte[] retained = new byte[1024];
  private boolean inUse;

  private PayloadBytes() {}

  /** A function that decodes a value from a range of a byte array. */
  public interface Reader<T> {
    T read(byte[] bytes, int offset, int length);
  }

  /** Passes the payload's bytes to the reader, which must not retain the array after it returns. */
  public static <T> T read(ByteBuf payload, Reader<T> reader) {
    int length = payload.readableBytes();
    return payload.hasArray()
        ? reader.read(payload.array(), payload.arrayOffset() + payload.readerIndex(), length)
        : THREAD_LOCAL.get().readCopy(payload, length, reader);
  }

  private <T> T readCopy(ByteBuf payload, int length, Reader<T> reader) {
    // Use a temporary array if the payload is large, or if the shared array is in use because a
    // record's constructor calls the codec reentrantly.
    if (length > MAX_RETAINED_BYTES || inUse) {
      byte[] copy = new byte[length];
      payload.getBytes(payload.readerIndex(), copy, 0, length);
      return reader.read(copy, 0, length);
    }
    if (length > retained.length) {
      retained = new byte[Integer.highestOneBit(length - 1) * 2];
    }
    inUse = true;
    try {
      payload.getBytes(payload.readerIndex(), retained, 0, length);
      return reader.read(retained, 0, length);
    } finally {
      inUse = false;
    }
  }
}
