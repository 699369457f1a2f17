package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.netty.buffer.ByteBuf;

/**
 * The flow control credits that a server has granted to a caller. Each completed call releases its
 * credits. Released credits are granted to the caller again in a batch once they amount to a
 * quarter of the window that is not in flight, so that calls that hang cannot hold back the credits
 * of others. Confined to the event loop.
 */
final class GrantedCredits {

  private final int windowCalls;
  private final long windowBytes;
  private int inFlightCalls;
  private long inFlightBytes;
  private int returnedCalls;
  private long returnedBytes;

  GrantedCredits(int windowCalls, long windowBytes) {
    this.windowCalls = windowCalls;
    this.windowBytes = windowBytes;
  }

  int inFlightCalls() {
    return inFlightCalls;
  }

  /**
   * Charges an incoming call to the window. Throws an exception if the caller had no credit left.
   */
  void acquire(int payloadBytes) {
    if (inFlightCalls + returnedCalls >= windowCalls
        || inFlightBytes + returnedBytes >= windowBytes) {
      throw new LinkProtocolException(
          CloseReason.CREDIT_EXCEEDED,
          "flow control window exceeded: "
              + inFlightCalls
              + " calls with "
              + inFlightBytes
              + " bytes are in flight (granted: "
              + windowCalls
              + " calls, "
              + windowBytes
              + " bytes)");
    }
    inFlightCalls++;
    inFlightBytes += payloadBytes;
  }

  void release(int payloadBytes) {
    inFlightCalls--;
    inFlightBytes -= payloadBytes;
    returnedCalls++;
    returnedBytes += payloadBytes;
  }

  /** Returns whether enough credits have been released to send a CREDIT frame. */
  boolean isUpdateDue() {
    return returnedCalls > 0
        && (returnedCalls * 4L >= windowCalls - inFlightCalls
            || returnedBytes * 4 >= windowBytes - inFlightBytes);
  }

  /** Writes a CREDIT frame that grants the released credits to the caller. */
  void write(ByteBuf out, FrameWriter writer) {
    writer.credit(out, returnedCalls, returnedBytes);
    returnedCalls = 0;
    returnedBytes = 0;
  }
}
