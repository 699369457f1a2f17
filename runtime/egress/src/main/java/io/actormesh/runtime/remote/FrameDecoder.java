package io.actormesh.runtime.remote;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Splits a body into frames, and skips unknown and oversized frames. Not thread-safe. */
final class FrameDecoder {

  /** The receiver of the decoded frames. */
  interface Listener {

    /** Returns the maximum body size of a frame, in bytes. */
    int maxBytes(ClusterFrame type);

    void onFrame(ClusterFrame type, byte[] body);

    void onOversized(ClusterFrame type, long bytes);
  }

  private final Listener listener;
  private final ByteBuffer header = ByteBuffer.allocate(ClusterFrame.HEADER_BYTES);
  private ClusterFrame type = ClusterFrame.PING;
  private @Nullable ByteBuffer body;
  private long bytesToSkip;

  FrameDecoder(Listener listener) {
    this.listener = listener;
  }

  /** Returns the size of the buffer for the incomplete frame. */
  int bufferedBytes() {
    return body == null ? 0 : body.capacity();
  }

  @SuppressWarnings("ByteBufferBackingArray") // startFrame() allocates the body, without an offset.
  void read(ByteBuffer input) {
    while (input.hasRemaining()) {
      if (bytesToSkip > 0) {
        int skipped = (int) Math.min(bytesToSkip, input.remaining());
        input.position(input.position() + skipped);
        bytesToSkip -= skipped;
      } else if (body == null && fill(header, input)) {
        startFrame();
      }
      ByteBuffer current = body;
      if (current != null && fill(current, input)) {
        body = null;
        listener.onFrame(type, current.array());
      }
    }
  }

  private void startFrame() {
    ClusterFrame next = ClusterFrame.of(header.get(0));
    long length = Integer.toUnsignedLong(header.getInt(1));
    header.clear();
    if (next != null && length <= listener.maxBytes(next)) {
      type = next;
      body = ByteBuffer.allocate((int) length);
      return;
    }
    bytesToSkip = length;
    if (next != null) {
      listener.onOversized(next, length);
    }
  }

  /** Copies as many bytes as fit, and returns whether the target is full. */
  private static boolean fill(ByteBuffer target, ByteBuffer input) {
    int count = Math.min(target.remaining(), input.remaining());
    target.put(input.slice(input.position(), count));
    input.position(input.position() + count);
    return !target.hasRemaining();
  }
}
