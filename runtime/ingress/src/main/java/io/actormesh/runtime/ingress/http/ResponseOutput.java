package io.actormesh.runtime.ingress.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.EventExecutor;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The protocol-specific destination of one response. All methods except {@link #writeChunk} must be
 * called on the connection's event loop.
 */
interface ResponseOutput {

  EventExecutor loop();

  /** Returns whether the client can still receive the response. */
  boolean isOpen();

  /** Returns whether the request method is {@code HEAD}. */
  boolean isHead();

  /** Writes a response whose body is completely in memory. */
  ChannelFuture writeFull(HttpResponse response, byte[] body);

  /**
   * Writes the status and headers of a streamed response.
   *
   * @param length the length of the body, if it is known
   */
  void startStreaming(HttpResponse response, OptionalLong length);

  /** Writes the next chunk of a streamed body. May be called from any thread. */
  ChannelFuture writeChunk(ByteBuf bytes);

  /** Completes a streamed body. */
  void finish();

  /** Completes a streamed body with trailers, which only HTTP/2 sends. */
  default void finish(ResponseTrailers trailers) {
    finish();
  }

  /** Aborts the response, so that the client detects that it is incomplete. */
  void abort();

  /** Accepts a WebSocket handshake, and connects the WebSocket to the given streams. */
  default void acceptWebSocket(HttpResponse response, WebSocketStreams streams) {
    throw new IllegalStateException("WebSocket upgrades require HTTP/1.1");
  }
}
