package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;

/**
 * A per-connection token bucket for HTTP/2 frames that carry no request data. The bucket refills by
 * a tenth of its capacity per second. Sending data to the client also adds tokens, because clients
 * respond to data with WINDOW_UPDATE and PING frames. Not thread-safe.
 *
 * <p>Resets, pings, settings, priorities, window updates, empty DATA frames, continuations, unknown
 * frames and excess streams consume tokens. Netty's limits on empty frames and queued control
 * frames apply in addition. The capacity grows by two for each stream by which {@code
 * max-concurrent-streams} is set above 256. The reset of a gRPC call after 2 ms, or of another
 * request after 1 s, is refunded, because clients reset every request that expires.
 */
final class FrameBudget {

  private static final int TOKENS_PER_RESPONSE_FRAME = 4;
  private static final int BYTES_PER_TOKEN = 1024;
  private static final double NANOS_TO_FULL = 10e9;

  private final int capacity;
  private final Ticker ticker;
  private long tokens;
  private long lastRefillNanos;

  FrameBudget(int capacity, Ticker ticker) {
    this.capacity = capacity;
    this.ticker = ticker;
    this.tokens = capacity;
    this.lastRefillNanos = ticker.nowNanos();
  }

  /** Adds tokens for a response frame of the given size that is sent to the client. */
  void credit(int bytes) {
    tokens = Math.min(capacity, tokens + TOKENS_PER_RESPONSE_FRAME + bytes / BYTES_PER_TOKEN);
  }

  /**
   * Consumes tokens for the given number of frames, and returns whether enough tokens were
   * available.
   */
  boolean tryConsume(int frames) {
    if (tokens < frames) {
      // The bucket is refilled lazily, because reading the clock costs more than the rest of this
      // method.
      refill();
    }
    tokens -= frames;
    return tokens >= 0;
  }

  private void refill() {
    long now = ticker.nowNanos();
    long earned = (long) (capacity * ((now - lastRefillNanos) / NANOS_TO_FULL));
    if (earned > 0) {
      tokens = Math.min(capacity, tokens + earned);
      lastRefillNanos = now;
    }
  }
}
