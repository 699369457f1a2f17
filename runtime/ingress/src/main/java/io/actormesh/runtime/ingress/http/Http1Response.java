package io.actormesh.runtime.ingress.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.EventExecutor;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Writes one HTTP/1.1 response. */
final class Http1Response implements ResponseOutput {

  private final Http1Requests requests;
  private final HttpConnection connection;
  private final ChannelHandlerContext ctx;
  private final @Nullable HttpRequest request;

  /** Whether the connection closes after this response. */
  private boolean last;

  private boolean tunneled;

  /**
   * Creates the output for the response to a request.
   *
   * @param request the request, or null if it could not be parsed
   */
  Http1Response(
      Http1Requests requests,
      HttpConnection connection,
      ChannelHandlerContext ctx,
      @Nullable HttpRequest request) {
    this.requests = requests;
    this.connection = connection;
    this.ctx = ctx;
    this.request = request;
  }

  /** Sends {@code 100 Continue} to a client that is waiting for permission to send the body. */
  static void sendContinue(ChannelHandlerContext ctx) {
    var unused =
        ctx.writeAndFlush(
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
  }

  @Override
  public EventExecutor loop() {
    return ctx.executor();
  }

  @Override
  public boolean isOpen() {
    return ctx.channel().isActive();
  }

  @Override
  public boolean isHead() {
    return request != null && request.method().equals(HttpMethod.HEAD);
  }

  private boolean isHttp10() {
    return request != null && request.protocolVersion().equals(HttpVersion.HTTP_1_0);
  }

  @Override
  public ChannelFuture writeFull(HttpResponse response, byte[] body) {
    HttpHeaders headers = headers(response, OptionalLong.of(body.length));
    ByteBuf content = isHead() ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body);
    ChannelFuture written = ctx.writeAndFlush(ResponseHead.full(response, headers, content));
    completeAfter(written);
    return written;
  }

  @Override
  public void startStreaming(HttpResponse response, OptionalLong length) {
    Tunnel tunnel = response.getAttribute(Tunnel.KEY).orElse(null);
    if (tunnel != null) {
      startTunnel(response, tunnel);
      return;
    }
    HttpHeaders headers = headers(response, length);
    if (length.isEmpty() && !isHttp10() && !isHead()) {
      headers.set("Transfer-Encoding", "chunked");
    }
    var unused =
        ctx.writeAndFlush(
            new DefaultHttpResponse(HttpVersion.HTTP_1_1, ResponseHead.status(response), headers));
  }

  private void startTunnel(HttpResponse response, Tunnel tunnel) {
    tunneled = true;
    last = true;
    if (requests.hasQueuedInput()) {
      // The client has sent data before the handshake, and the HTTP decoder has consumed it.
      abort();
      return;
    }
    TunnelInput.install(ctx, tunnel, connection.client().buffers());
    HttpHeaders headers = headers(response, OptionalLong.of(0)).set("Connection", "Upgrade");
    var unused = ctx.writeAndFlush(ResponseHead.full(response, headers, Unpooled.EMPTY_BUFFER));
    ctx.pipeline().remove(HttpResponseEncoder.class);
  }

  private HttpHeaders headers(HttpResponse response, OptionalLong length) {
    boolean closeDelimited = length.isEmpty() && isHttp10();
    last = tunneled || requests.isLastResponse() || closeDelimited;
    HttpHeaders headers = ResponseHead.http1(response, connection.context().dates(), length);
    String value = connectionHeader();
    if (value != null) {
      headers.set("Connection", value);
    }
    return headers;
  }

  private @Nullable String connectionHeader() {
    if (last) {
      return "close";
    }
    return isHttp10() ? "keep-alive" : null;
  }

  @Override
  public ChannelFuture writeChunk(ByteBuf bytes) {
    return ctx.writeAndFlush(tunneled ? bytes : new DefaultHttpContent(bytes));
  }

  @Override
  public void finish() {
    completeAfter(
        ctx.writeAndFlush(tunneled ? Unpooled.EMPTY_BUFFER : LastHttpContent.EMPTY_LAST_CONTENT));
  }

  /** Completes a streamed body. Netty omits the trailers unless the body is chunked. */
  @Override
  public void finish(ResponseTrailers trailers) {
    LastHttpContent end = new DefaultLastHttpContent();
    for (HttpHeader field : trailers.get()) {
      end.trailingHeaders().add(field.name(), field.value());
    }
    completeAfter(ctx.writeAndFlush(end));
  }

  /**
   * Starts processing the next request after this response has been written to the socket, so that
   * at most one response per connection is buffered.
   */
  private void completeAfter(ChannelFuture written) {
    if (!last && written.isSuccess()) {
      requests.onResponseWritten(false);
    } else {
      written.addListener(
          done -> {
            if (done.isSuccess()) {
              requests.onResponseWritten(last);
            }
          });
    }
  }

  @Override
  public void abort() {
    var unused = ctx.close();
  }

  @Override
  public void acceptWebSocket(HttpResponse response, WebSocketStreams streams) {
    if (request != null) {
      WebSocketConnection.start(ctx, request, response, streams, connection);
    }
  }
}
