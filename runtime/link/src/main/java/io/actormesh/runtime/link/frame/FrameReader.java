package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes frames from a byte stream. Complete frames are dispatched in place without copying. Only
 * a trailing incomplete frame is buffered, so the buffer never holds more than one frame between
 * reads. Not thread-safe.
 */
public final class FrameReader {

  private final ByteBufAllocator allocator;
  private @Nullable ByteBuf incomplete;
  private int frames;

  public FrameReader(ByteBufAllocator allocator) {
    this.allocator = allocator;
  }

  /** Returns the number of frames decoded since the previous call to this method. */
  public int takeFrameCount() {
    int count = frames;
    frames = 0;
    return count;
  }

  /** Returns the number of buffered bytes of an incomplete frame. */
  public int bufferedBytes() {
    ByteBuf buffered = incomplete;
    return buffered == null ? 0 : buffered.readableBytes();
  }

  /**
   * Consumes received bytes and passes each complete frame to the sink. Always releases the buffer.
   *
   * @throws LinkProtocolException if the bytes are not valid frames; this method must not be called
   *     again afterward
   */
  public void feed(ByteBuf received, FrameSink sink) {
    boolean ownsBuffer = incomplete != null;
    ByteBuf input = cumulate(received);
    try {
      decodeFrames(input, sink);
      if (input.isReadable()) {
        incomplete = retainRemainder(input, ownsBuffer);
      }
    } catch (IndexOutOfBoundsException truncated) {
      throw new LinkProtocolException(CloseReason.PROTOCOL_ERROR, "truncated frame");
    } finally {
      input.release();
    }
  }

  /** Releases the buffered bytes. */
  public void close() {
    ByteBuf buffered = incomplete;
    incomplete = null;
    if (buffered != null) {
      buffered.release();
    }
  }

  private ByteBuf cumulate(ByteBuf received) {
    ByteBuf buffered = incomplete;
    if (buffered == null) {
      return received;
    }
    incomplete = null;
    try {
      return buffered.writeBytes(received);
    } finally {
      received.release();
    }
  }

  private ByteBuf retainRemainder(ByteBuf remainder, boolean ownsBuffer) {
    if (ownsBuffer && remainder.readerIndex() == 0) {
      return remainder.retain();
    }
    // Copy the bytes, because slices of dispatched frames may still reference the original buffer.
    // The copy grows as bytes arrive and is never sized from the untrusted length field.
    return allocator.buffer(Math.max(256, remainder.readableBytes() * 2)).writeBytes(remainder);
  }

  private void decodeFrames(ByteBuf input, FrameSink sink) {
    while (input.readableBytes() >= FrameType.HEADER_BYTES) {
      long header = input.getLong(input.readerIndex());
      int length = bodyLength(header);
      int end = input.readerIndex() + FrameType.HEADER_BYTES + length;
      int limit = input.writerIndex();
      if (end > limit) {
        return;
      }
      frames++;
      input.skipBytes(FrameType.HEADER_BYTES).writerIndex(end);
      sink.onFrame(
          (int) (header >>> 40) & 0xFF,
          (int) (header >>> 32) & 0xFF,
          (int) (header >>> 24) & 0xFF,
          input);
      input.setIndex(end, limit);
    }
  }

  private static int bodyLength(long header) {
    if ((int) (header >>> 48) != FrameType.MAGIC) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR,
          "not a link protocol frame: invalid header " + Long.toHexString(header));
    }
    int length = (int) header & 0xFFFFFF;
    if (length > FrameType.MAX_BODY_BYTES) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR,
          "frame length: " + length + " (expected: at most " + FrameType.MAX_BODY_BYTES + ")");
    }
    return length;
  }
}
