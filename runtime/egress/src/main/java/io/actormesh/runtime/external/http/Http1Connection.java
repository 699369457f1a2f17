package io.actormesh.runtime.external.http;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.actormesh.runtime.link.AgentHandlers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 connection, which carries one exchange at a time. Used only on its event loop. */
final class Http1Connection extends ChannelInboundHandlerAdapter implements PooledConnection, Wire {

  /** High-water mark: auto-read is disabled above this many undelivered response bytes. */
  private static final int MAX_BUFFERED_BYTES = 64 * 1024;

  private final ConnectionPool pool;
  private final Channel channel;
  private final Http1Decoder decoder = new Http1Decoder();
  private final String origin;
  private final Runnable flush;
  private @Nullable ClientExchange exchange;

  /** The write of the end of the current request, or null while its body is being streamed. */
  private @Nullable ChannelFuture requestWritten;

  /** The trailers of a response that has ended in the current read. */
  private @Nullable HttpHeaders trailers;

  private long idleSinceNanos;
  private long idleTimeoutNanos = KeepAlive.DEFAULT_TIMEOUT_NANOS;
  private int buffered;
  private boolean reused;
  private boolean retired;
  private boolean upgraded;

  private Http1Connection(ConnectionPool pool, Channel channel, String origin) {
    this.pool = pool;
    this.channel = channel;
    this.origin = origin;
    this.flush = channel::flush;
    this.idleSinceNanos = pool.upstream().nowNanos();
  }

  /**
   * Adds the HTTP/1.1 handlers to a connected channel.
   *
   * @param origin the prefix of each target if the peer is a forward proxy, or an empty string
   */
  static Http1Connection install(ConnectionPool pool, Channel channel, String origin) {
    Http1Connection connection = new Http1Connection(pool, channel, origin);
    channel.pipeline().addLast(new HttpRequestEncoder(), connection.decoder, connection);
    AgentHandlers.removeFrom(channel.pipeline());
    return connection;
  }

  @Override
  public boolean isAvailable() {
    return exchange == null && !retired && channel.isActive();
  }

  long idleNanos(long nowNanos) {
    return nowNanos - idleSinceNanos;
  }

  @Override
  public boolean isExpired(long nowNanos) {
    return exchange == null && idleNanos(nowNanos) > idleTimeoutNanos;
  }

  @Override
  public void retire() {
    retired = true;
    if (exchange == null) {
      var unused = channel.close();
    }
  }

  @Override
  public void start(ClientExchange next) {
    exchange = next;
    requestWritten = null;
    next.attach(this);
    UpstreamRequest request = next.request();
    decoder.onRequest(request.method());
    var message = RequestHeads.http1(request, origin, pool.upstream().authority());
    if (request.stream() == null) {
      requestWritten = channel.write(message);
      // The flush follows the other reads of this event loop iteration. Sending their requests
      // back to back keeps the CPU caches warm and wakes the server less often.
      next.enqueue(flush);
    } else {
      var unused = channel.writeAndFlush(message);
      if (!request.isUpgrade()) {
        next.startBody();
      }
    }
  }

  @Override
  public ChannelFuture writeChunk(ByteString chunk) {
    return channel.writeAndFlush(Unpooled.wrappedBuffer(chunk.toArrayUnsafe()));
  }

  @Override
  public void finishRequest(HttpHeaders requestTrailers) {
    requestWritten = channel.writeAndFlush(RequestHeads.http1Trailers(requestTrailers));
    if (upgraded) {
      // The server still gets to read what was sent, which a full close could discard.
      requestWritten.addListener(
          written -> {
            var unused = ((DuplexChannel) channel).shutdownOutput();
          });
    }
  }

  @Override
  public void onConsumed(int bytes) {
    buffered -= bytes;
    if (buffered <= MAX_BUFFERED_BYTES && !channel.config().isAutoRead()) {
      var unused = channel.config().setAutoRead(true);
    }
  }

  @Override
  public void abort() {
    if (exchange != null && reused && !decoder.hasReceivedBytes()) {
      pool.retireIdleSince(idleSinceNanos);
    }
    exchange = null;
    retire();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    try {
      ClientExchange current = exchange;
      if (current == null || trailers != null) {
        // An unsolicited response must never be taken for the response to the next request.
        retire();
      } else if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
        onDecodingFailure(current, part.decoderResult().cause());
      } else if (message instanceof HttpResponse response) {
        onHead(current, response);
      } else if (message instanceof ByteBuf bytes) {
        onData(current, bytes);
      } else if (message instanceof HttpContent content && current.hasResponse() && !upgraded) {
        onContent(current, content);
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void onDecodingFailure(ClientExchange current, Throwable cause) {
    if (cause instanceof PrematureChannelClosureException) {
      onLost(null);
    } else {
      current.abort(Kind.PROTOCOL, "invalid HTTP/1.1 response: " + Connector.reason(cause), cause);
    }
  }

  private void onHead(ClientExchange current, HttpResponse response) {
    int status = response.status().code();
    String coding = response.headers().get(HttpHeaderNames.TRANSFER_ENCODING);
    if (status == 101
        && current.request().isUpgrade()
        && response.headers().contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
      upgraded = true;
      retired = true;
      current.onHead(status, response.headers());
      current.startBody();
    } else if (status < 100 || status == 101 || status > 599) {
      current.abort(Kind.PROTOCOL, "unexpected response status " + status, null);
    } else if (coding != null && !coding.equalsIgnoreCase("chunked")) {
      current.abort(Kind.PROTOCOL, "the Transfer-Encoding of the response is not chunked", null);
    } else if (status >= 200) {
      retired |= !HttpUtil.isKeepAlive(response);
      idleTimeoutNanos = KeepAlive.idleTimeoutNanos(response.headers());
      current.onHead(status, response.headers());
    }
  }

  private void onContent(ClientExchange current, HttpContent content) {
    if (content instanceof LastHttpContent last) {
      trailers = last.trailingHeaders();
    }
    onData(current, content.content());
  }

  private void onData(ClientExchange current, ByteBuf bytes) {
    buffered += bytes.readableBytes();
    current.onData(bytes);
    if (buffered > MAX_BUFFERED_BYTES && exchange != null) {
      var unused = channel.config().setAutoRead(false);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    ClientExchange current = exchange;
    if (current == null) {
      if (decoder.hasUndecodedBytes()) {
        retire();
      }
    } else if (trailers == null) {
      current.onReadComplete();
    } else {
      complete(current, trailers);
    }
  }

  /** Releases the connection before it completes the exchange, whose handler may need it. */
  private void complete(ClientExchange current, HttpHeaders received) {
    exchange = null;
    trailers = null;
    current.detach();
    boolean requestComplete = requestWritten != null && requestWritten.isSuccess();
    if (requestComplete && isAvailable() && !decoder.hasUndecodedBytes()) {
      reused = true;
      idleSinceNanos = pool.upstream().nowNanos();
      onConsumed(buffered);
      pool.release(this);
    } else {
      retire();
    }
    current.onEnd(received);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    onLost(cause);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    pool.onClosed(this);
    onLost(null);
  }

  private void onLost(@Nullable Throwable cause) {
    ClientExchange current = exchange;
    retired = true;
    if (current != null && (trailers != null || upgraded)) {
      complete(current, trailers == null ? EmptyHttpHeaders.INSTANCE : trailers);
      return;
    }
    abort();
    if (current == null) {
      return;
    }
    boolean silent = !decoder.hasReceivedBytes();
    if (silent && !reused && cause != null && UpstreamTls.isCertificateAlert(cause)) {
      String problem = "TLS handshake failed: " + Connector.reason(cause);
      pool.upstream()
          .onConnectResult(
              new UpstreamFailure(Kind.CONNECT, false, pool.describe(problem), cause, -1));
      current.fail(Kind.CONNECT, false, problem, cause);
    } else if (!(silent && reused && current.isRepeatable() && current.tryResend(true))) {
      String detail = cause == null ? "" : " (" + Connector.reason(cause) + ")";
      String problem = "the connection was closed before the response was complete" + detail;
      current.fail(Kind.CONNECTION_LOST, true, problem, cause);
    }
  }
}
