package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.memory.DefaultLimits;

/**
 * The limits on HTTP/2 frames.
 *
 * @param controlFrames the maximum burst of frames that carry no request data
 * @param headerBlock the maximum size in bytes of the compressed header block of one request
 * @param maxStreams the maximum number of concurrent streams
 * @param observer notified of the reason when a connection is closed
 */
public record FrameLimits(
    int controlFrames, int headerBlock, int maxStreams, Ticker ticker, IngressObserver observer) {

  /**
   * The number of streams whose simultaneous reset the default {@code controlFrames} allows for.
   */
  private static final int DEFAULT_MAX_STREAMS = 256;

  /**
   * Returns the frame limits for the given request limits. The header block limit is far above the
   * URI and header limits, so that most oversized requests still get a response that names the
   * exceeded limit.
   *
   * @param capacity the number of requests and streams that the ingress admits
   */
  public static FrameLimits of(
      IngressSecurity.Limits limits,
      int maxStreams,
      int capacity,
      Ticker ticker,
      IngressObserver observer) {
    // Raise the budget with the stream limit, so that a client can reset all its streams at once.
    int furtherResets = FrameScanner.RESET_COST * Math.max(0, maxStreams - DEFAULT_MAX_STREAMS);
    return new FrameLimits(
        limits.controlFrames() + furtherResets,
        limits.uri() + 4 * limits.headerBytes(),
        // Clients queue calls at this limit, so a hung service must not be able to reach it.
        maxStreams == DefaultLimits.AUTO ? Math.max(DEFAULT_MAX_STREAMS, capacity) : maxStreams,
        ticker,
        observer);
  }
}
