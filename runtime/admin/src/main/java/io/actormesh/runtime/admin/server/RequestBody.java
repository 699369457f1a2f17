package io.actormesh.runtime.admin.server;

import java.time.Duration;

/**
 * The result of reading a request body. The body is read before the response is sent, because
 * closing a connection while the client is still sending can make the client lose the response.
 */
public enum RequestBody {
  COMPLETE,
  TOO_LARGE,
  TIMED_OUT,
  TRUNCATED;

  /**
   * The size of the largest body that a route accepts. One more byte is kept to detect an excess.
   */
  public static final int MAX_BYTES = 32 * 1024;

  /** The maximum time to wait for the body. It is shorter than typical client timeouts. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The number of bytes to read, which suffices for an HTML form that was posted by mistake. */
  static final int MAX_READ_BYTES = 1 << 20;
}
