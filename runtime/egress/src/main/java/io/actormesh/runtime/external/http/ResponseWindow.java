package io.actormesh.runtime.external.http;

import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import org.jspecify.annotations.Nullable;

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
  private static final SharedLimit WINDOWS =
      new SharedLimit(
          "response-windows",
          Math.max(1, ResourceLimits.ofJvm().heap() / 32 / INCREMENT_BYTES),
          true,
          holder -> {});

  private long consumedBytes;
  private boolean enlarged;
  private @Nullable Share permit;

  /**
   * Records that the reader has taken bytes.
   *
   * @param streamed whether the reader applies backpressure. Any other response is collected in
   *     memory regardless of its window
   */
  void onConsumed(Wire wire, UpstreamSettings server, int bytes, boolean streamed) {
    consumedBytes += bytes;
    if (!enlarged && consumedBytes >= LARGE_RESPONSE_BYTES && wire.isLimitedByWindow()) {
      permit =
          streamed ? WINDOWS.tryAcquire(Claimant.of(server.serverName(), "", null), 1, 0) : null;
      enlarged = !streamed || permit != null;
      if (enlarged) {
        wire.enlargeWindow(INCREMENT_BYTES);
      }
    }
  }

  /** Returns the permit once the response has been read or abandoned. */
  void release() {
    if (permit != null) {
      permit.release(1);
      permit = null;
    }
  }
}
