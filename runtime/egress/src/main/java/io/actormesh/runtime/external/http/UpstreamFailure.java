package io.actormesh.runtime.external.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The failure of an exchange with an upstream. It has no stack trace. */
public final class UpstreamFailure extends IOException {

  private static final long serialVersionUID = 1;

  /** The cause of a failure. */
  public enum Kind {
    /** Name resolution, the TCP or TLS handshake or the HTTP/2 preface failed or timed out. */
    CONNECT,
    /** The server refused the stream with REFUSED_STREAM or GOAWAY. */
    REFUSED,
    /** All connections are in use and the queue of waiting requests is full. */
    POOL_EXHAUSTED,
    /** The method, the target or a header of the request is invalid. */
    INVALID_REQUEST,
    /** The upstream or the node was closed. */
    CLOSED,
    /** The connection was closed before the response was complete. */
    CONNECTION_LOST,
    /** The server reset the HTTP/2 stream; see {@link #resetCode}. */
    RESET,
    /** The response was malformed, or its headers were too large. */
    PROTOCOL,
    /** The response body exceeded the request's {@code aggregateLimit}. */
    TOO_LARGE,
    /** The streamed request body failed, or did not match its {@code Content-Length}. */
    REQUEST_BODY,
    /** The caller canceled the exchange. */
    CANCELLED
  }

  private final Kind kind;
  private final boolean mayHaveStarted;
  private final long resetCode;

  UpstreamFailure(
      Kind kind,
      boolean mayHaveStarted,
      String message,
      @Nullable Throwable cause,
      long resetCode) {
    super(message, cause);
    this.kind = kind;
    this.mayHaveStarted = mayHaveStarted;
    this.resetCode = resetCode;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns false only if the server has certainly not begun to process the request. */
  public boolean mayHaveStarted() {
    return mayHaveStarted;
  }

  /** Returns the HTTP/2 error code of a {@link Kind#RESET} failure, and -1 otherwise. */
  public long resetCode() {
    return resetCode;
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
