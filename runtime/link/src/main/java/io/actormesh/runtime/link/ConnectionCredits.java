package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.LimitReached;
import org.jspecify.annotations.Nullable;

/**
 * The remaining flow control credits of a connection. A call can be sent if at least one call
 * credit and one byte of credit remain. Its payload may exceed the remaining byte credit, so that
 * small payloads cannot starve a large payload. Confined to the event loop.
 */
public final class ConnectionCredits {

  private long windowCalls;
  private long windowBytes;
  private long calls;
  private long bytes;

  /**
   * Sets the initial window announced by the peer. No credits are available until this method is
   * called.
   */
  void init(long maxCalls, long maxBytes) {
    windowCalls = maxCalls;
    windowBytes = maxBytes;
    grant(maxCalls, maxBytes);
  }

  boolean isAvailable() {
    return calls > 0 && bytes > 0;
  }

  /** Returns the limit whose credits are exhausted, or null if credits are available. */
  @Nullable LimitReached exhaustedLimit() {
    if (calls <= 0) {
      return new LimitReached("link.credit.calls", windowCalls, false);
    }
    return bytes <= 0 ? new LimitReached("link.credit.bytes", windowBytes, false) : null;
  }

  void spend(int payloadBytes) {
    calls--;
    bytes -= payloadBytes;
  }

  public void grant(long moreCalls, long moreBytes) {
    calls = saturatedSum(calls, moreCalls);
    bytes = saturatedSum(bytes, moreBytes);
  }

  @Override
  public String toString() {
    return calls + " calls, " + bytes + " bytes";
  }

  private static long saturatedSum(long current, long increment) {
    long sum = current + Math.max(0, increment);
    return sum < current ? Long.MAX_VALUE : sum;
  }
}
