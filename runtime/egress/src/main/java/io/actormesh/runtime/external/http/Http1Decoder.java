package io.actormesh.runtime.external.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;

/** A response decoder that knows the request method and can detect unsolicited bytes. */
final class Http1Decoder extends HttpResponseDecoder {

  /** The maximum size of the headers or trailers of a response, in both HTTP versions. */
  static final int MAX_HEADER_BYTES = 64 * 1024;

  private static final int MAX_STATUS_LINE_BYTES = 4096;
  private static final int MAX_CHUNK_BYTES = 64 * 1024;

  private boolean headRequest;
  private boolean receivedBytes;

  Http1Decoder() {
    super(MAX_STATUS_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES);
  }

  void onRequest(String method) {
    headRequest = method.equals("HEAD");
    receivedBytes = false;
  }

  /** Returns whether any byte has arrived since the latest request was written. */
  boolean hasReceivedBytes() {
    return receivedBytes;
  }

  boolean hasUndecodedBytes() {
    return actualReadableBytes() > 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    receivedBytes = true;
    super.channelRead(context, message);
  }

  @Override
  protected boolean isContentAlwaysEmpty(HttpMessage message) {
    // Netty expects a body after some handshakes, as in an early draft of WebSocket.
    return headRequest
        || ((HttpResponse) message).status().code() == 101
        || super.isContentAlwaysEmpty(message);
  }
}
