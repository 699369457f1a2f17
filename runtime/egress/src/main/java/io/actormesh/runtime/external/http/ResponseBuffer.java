package io.actormesh.runtime.external.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.apache.pekko.util.ByteString;

/**
 * The response bytes that have been received but not delivered. They are copied to one array, so
 * that many small frames take no more memory than a large one.
 */
final class ResponseBuffer {

  private static final byte[] EMPTY = new byte[0];

  private byte[] bytes = EMPTY;
  private int size;

  int size() {
    return size;
  }

  void append(ByteBuf data) {
    int length = data.readableBytes();
    if (size + length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + length, size * 2));
    }
    data.getBytes(data.readerIndex(), bytes, size, length);
    size += length;
  }

  /** Removes and returns all bytes. */
  ByteString take() {
    ByteString taken =
        size == bytes.length
            ? ByteString.fromArrayUnsafe(bytes)
            : ByteString.fromArrayUnsafe(bytes, 0, size);
    bytes = EMPTY;
    size = 0;
    return taken;
  }
}
