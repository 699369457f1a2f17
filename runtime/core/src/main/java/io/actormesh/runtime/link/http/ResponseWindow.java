package io.actormesh.runtime.link.http;

import io.actormesh.runtime.memory.ResourceLimits;
import java.util.concurrent.Semaphore;

/**
 * Enlarges the flow control window of a large response from a distant server, which would otherwise
 * need one round trip per window. Used only on the exchange's event loop.
 */
final class ResponseWindow {

  private static final int LARGE_RESPONSE_BYTES = 32 * 1024;
  private static final int INCREMENT_BYTES = 2 * 1024 * 1024;

  /**
   * The enlarged windows of streamed responses, which slow readers can fill, share 1/32 of the
   * heap.
   */
  private static final Semaphore PERMITS =
      new Semaphore((int) Math.min(1024, ResourceLimits.ofJvm().heap() / 32 / INCREMENT_BYTES));

  private long consumedBytes;
  private boolean enlarged;
  private boolean holdsPermit;

  /**
   * Records that the reader has taken bytes.
   *
   * @param streamed whether the reader applies backpressure. Any other response is collected in
   *     memory regardless of its window
   */
  void onConsumed(Wire wire, int bytes, boolean streamed) {
    consumedBytes += bytes;
    if (!enlarged
        && consumedBytes >= LARGE_RESPONSE_BYTES
        && wire.isLimitedByWindow()
        && (!streamed || PERMITS.tryAcquire())) {
      enlarged = true;
      holdsPermit = streamed;
      wire.enlargeWindow(INCREMENT_BYTES);
    }
  }

  /** Returns the permit once the response has been read or abandoned. */
  void release() {
    if (holdsPermit) {
      holdsPermit = false;
      PERMITS.release();
    }
  }
}
