package io.actormesh.runtime.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/** Encodes and decodes the elements of a stream. Thread-safe. */
public interface ElementCodec {

  /**
   * Encodes an element.
   *
   * @return a possibly empty buffer, which the caller must release
   * @throws CodecException if a value cannot be encoded or the result exceeds {@code maxBytes}
   */
  ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes);

  /**
   * Decodes an element, starting at the buffer's reader index. Does not release the buffer.
   *
   * @throws CodecException if the bytes are not a valid element; the message names the field
   */
  Object decode(ByteBuf bytes);
}
