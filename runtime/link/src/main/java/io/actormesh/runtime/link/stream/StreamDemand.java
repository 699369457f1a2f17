package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.StreamLimits;

/**
 * Tracks the send credits of a stream and computes the demand to signal to its producer. The demand
 * never exceeds the element credit. It is reduced for large elements, so that the requested
 * elements are likely to fit in the byte credit. Confined to the event loop.
 */
final class StreamDemand {

  private final int maxElements;
  private final int maxBytes;
  private long elements;
  private long bytes;

  /** The number of elements that have been requested from the producer but not yet sent. */
  private long outstanding;

  /**
   * The estimated element size, which is a decaying maximum of recent sizes. The initial estimate
   * is 1/64 of the window, which allows a small first batch.
   */
  private long expectedBytes;

  StreamDemand(StreamLimits limits) {
    maxElements = limits.windowElements();
    maxBytes = limits.windowBytes();
    expectedBytes = Math.max(1, maxBytes / 64);
  }

  void grant(long moreElements, long moreBytes) {
    elements = saturatedSum(elements, moreElements);
    bytes = saturatedSum(bytes, moreBytes);
  }

  /** Returns whether an element may be sent. The element may exceed the remaining byte credit. */
  boolean hasCredit() {
    return elements > 0 && bytes > 0;
  }

  void spend(int size) {
    elements--;
    bytes -= size;
    outstanding--;
    expectedBytes = Math.max(1, Math.max(size, expectedBytes - (expectedBytes >> 4)));
  }

  /**
   * Returns the number of elements to request from the producer and records them as outstanding. To
   * avoid many small requests, returns 0 until the request would be at least as large as the
   * outstanding demand.
   */
  long nextRequest() {
    if (!hasCredit()) {
      return 0;
    }
    long fit = Math.max(1, Math.min(bytes, maxBytes) / expectedBytes);
    long target = Math.min(fit, Math.min(elements, maxElements));
    long more = target - outstanding;
    if (more <= 0 || (outstanding > 0 && more < outstanding)) {
      return 0;
    }
    outstanding += more;
    return more;
  }

  private static long saturatedSum(long current, long more) {
    long sum = current + Math.max(0, more);
    return sum < current ? Long.MAX_VALUE : sum;
  }
}
