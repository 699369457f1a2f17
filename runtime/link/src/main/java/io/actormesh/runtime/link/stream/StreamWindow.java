package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.StreamLimits;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.netty.buffer.ByteBuf;

/**
 * The flow control window of a stream, in elements and bytes. Consumed credits are granted again in
 * a batch once they amount to a quarter of either limit. The window starts at 1/8 of its maximum
 * and doubles with each subsequent grant, so that few elements are produced for a reader that
 * cancels early. Confined to the event loop.
 */
final class StreamWindow {

  /** The ratio of the maximum window size to the initial window size. */
  private static final int INITIAL_WINDOW_DIVISOR = 8;

  private final int maxElements;
  private final int maxBytes;
  private int windowElements;
  private int windowBytes;
  private long grantedElements;
  private long grantedBytes;
  private long consumedElements;
  private long consumedBytes;
  private boolean initialGrantSent;

  StreamWindow(StreamLimits limits) {
    maxElements = limits.windowElements();
    maxBytes = limits.windowBytes();
  }

  /** Opens the initial window when the subscriber first requests elements. */
  void open() {
    grow(
        Math.max(1, maxElements / INITIAL_WINDOW_DIVISOR),
        Math.max(1, maxBytes / INITIAL_WINDOW_DIVISOR));
  }

  private void grow(int moreElements, int moreBytes) {
    int elements = Math.min(moreElements, maxElements - windowElements);
    int bytes = Math.min(moreBytes, maxBytes - windowBytes);
    windowElements += elements;
    windowBytes += bytes;
    consumed(elements, bytes);
  }

  /**
   * Charges a received element to the window. Throws an exception if the writer had no credit left.
   */
  void spend(int bytes) {
    if (grantedElements <= 0 || grantedBytes <= 0) {
      throw new LinkProtocolException(
          CloseReason.CREDIT_EXCEEDED,
          "stream flow control window exceeded ("
              + windowElements
              + " elements, "
              + windowBytes
              + " bytes)");
    }
    grantedElements--;
    grantedBytes -= bytes;
  }

  void consumed(long elements, long bytes) {
    consumedElements += elements;
    consumedBytes += bytes;
  }

  /** Returns whether enough credits have accumulated to send a STREAM_DEMAND frame. */
  boolean isUpdateDue() {
    return consumedElements * 4 >= windowElements || consumedBytes * 4 >= windowBytes;
  }

  /**
   * Grants the consumed credits to the writer. Each grant after the first also doubles the window,
   * up to its maximum.
   */
  void grant(FrameWriter writer, ByteBuf out, long id) {
    if (initialGrantSent) {
      grow(windowElements, windowBytes);
    }
    initialGrantSent = true;
    StreamFrames.demand(writer, out, id, consumedElements, consumedBytes);
    grantedElements += consumedElements;
    grantedBytes += consumedBytes;
    consumedElements = 0;
    consumedBytes = 0;
  }
}
