package io.actormesh.runtime.external.http;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The HTTP/2 stream of one exchange. Used only on its event loop. */
final class Http2ClientStream implements Wire {

  private final Http2ClientConnection connection;
  private final Http2ClientCodec codec;
  private final ChannelHandlerContext context;
  private final int id;
  private final ClientExchange exchange;

  /** The write of the end of the request, or null while its body is being streamed. */
  private @Nullable ChannelFuture requestWritten;

  private boolean writingHead;
  private boolean detached;

  Http2ClientStream(Http2ClientConnection connection, int id, ClientExchange exchange) {
    this.connection = connection;
    this.codec = connection.codec();
    this.context = connection.context();
    this.id = id;
    this.exchange = exchange;
  }

  void start(Http2Headers headers) {
    exchange.attach(this);
    UpstreamRequest request = exchange.request();
    boolean bodiless = request.stream() == null && request.body().isEmpty();
    writingHead = true;
    ChannelFuture head = writeHeaders(headers, bodiless);
    writingHead = false;
    if (head.cause() != null) {
      // The headers exceed the server's limit, or the connection can no longer be written to.
      detach();
      Kind kind = head.cause() instanceof Http2Exception ? Kind.INVALID_REQUEST : Kind.CONNECT;
      exchange.fail(kind, false, Connector.reason(head.cause()), head.cause());
    } else if (request.stream() != null) {
      exchange.startBody();
    } else {
      requestWritten = bodiless ? head : writeData(request.body(), true);
    }
  }

  @Override
  public ChannelFuture writeChunk(ByteString chunk) {
    return writeData(chunk, false);
  }

  @Override
  public void finishRequest(HttpHeaders trailers) {
    requestWritten =
        trailers.isEmpty()
            ? writeData(ByteString.emptyByteString(), true)
            : writeHeaders(RequestHeads.http2Trailers(trailers), true);
  }

  @Override
  public void onConsumed(int bytes) {
    try {
      Http2Connection state = codec.connection();
      if (state.local().flowController().consumeBytes(state.stream(id), bytes)) {
        connection.flushSoon();
      }
    } catch (Http2Exception e) {
      codec.onError(context, false, e);
    }
  }

  @Override
  public boolean isLimitedByWindow() {
    return connection.isDistant();
  }

  @Override
  public void enlargeWindow(int bytes) {
    try {
      Http2Connection state = codec.connection();
      state.local().flowController().incrementWindowSize(state.stream(id), bytes);
      connection.flushSoon();
    } catch (Http2Exception e) {
      codec.onError(context, false, e);
    }
  }

  @Override
  public void abort() {
    detach();
    var unused = codec.resetStream(context, id, Http2Error.CANCEL.code(), context.newPromise());
    connection.flushSoon();
  }

  void onHeaders(Http2Headers received, boolean last) {
    HttpHeaders headers = new DefaultHttpHeaders();
    try {
      for (Map.Entry<CharSequence, CharSequence> field : received) {
        if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(field.getKey())) {
          headers.add(field.getKey(), field.getValue());
        }
      }
    } catch (IllegalArgumentException e) {
      exchange.abort(Kind.PROTOCOL, "invalid response header: " + e.getMessage(), e);
      return;
    }
    if (exchange.hasResponse()) {
      end(headers);
      return;
    }
    int status = received.getInt(Http2Headers.PseudoHeaderName.STATUS.value(), 0);
    if (status < 100 || status > 599 || (status < 200 && last)) {
      exchange.abort(Kind.PROTOCOL, "the response has no valid :status", null);
    } else if (status >= 200) {
      exchange.onHead(status, headers);
      if (last) {
        end(EmptyHttpHeaders.INSTANCE);
      }
    }
  }

  void onData(ByteBuf data, boolean last) {
    if (!exchange.hasResponse()) {
      exchange.abort(Kind.PROTOCOL, "the server sent DATA before the response headers", null);
      return;
    }
    exchange.onData(data);
    if (last && !detached) {
      end(EmptyHttpHeaders.INSTANCE);
    }
  }

  void onReadComplete() {
    if (!detached) {
      exchange.onReadComplete();
    }
  }

  void onReset(long code) {
    if (code == Http2Error.REFUSED_STREAM.code() && !exchange.hasResponse()) {
      onRefused("the server refused the stream (REFUSED_STREAM)");
      return;
    }
    detach();
    Http2Error known = Http2Error.valueOf(code);
    String name = known == null ? "error code " + code : known.name();
    exchange.fail(Kind.RESET, true, "the server reset the stream with " + name, null, code);
  }

  /** Fails an exchange with a streamed response, which has no deadline that would end it. */
  void onSilence(int seconds) {
    if (exchange.request().aggregateLimit() < 0) {
      exchange.abort(
          Kind.CONNECTION_LOST, "the server has not responded for " + seconds + " s", null);
    }
  }

  void onGoAway(int lastId) {
    if (id > lastId && !detached && !exchange.hasResponse()) {
      onRefused("the server is closing the connection (GOAWAY)");
    }
  }

  void onError(Throwable cause) {
    if (!writingHead) {
      detach();
      String problem = "HTTP/2 protocol error: " + Connector.reason(cause);
      exchange.fail(Kind.PROTOCOL, true, problem, cause);
    }
  }

  void onLost(@Nullable Throwable cause) {
    if (cause instanceof Http2Exception) {
      onError(cause);
    } else if (!writingHead) {
      detach();
      String detail = cause == null ? "" : " (" + Connector.reason(cause) + ")";
      String problem = "the connection was closed before the response was complete" + detail;
      exchange.fail(Kind.CONNECTION_LOST, true, problem, cause);
    }
  }

  private void onRefused(String problem) {
    detach();
    if (!exchange.tryResend(false)) {
      exchange.fail(Kind.REFUSED, false, problem, null);
    }
  }

  private void end(HttpHeaders trailers) {
    if (requestWritten == null || !requestWritten.isDone()) {
      // The server has responded early, so the rest of the request is not needed.
      abort();
    } else {
      detach();
    }
    exchange.onEnd(trailers);
  }

  private void detach() {
    detached = true;
    exchange.detach();
    connection.remove(id);
  }

  private ChannelFuture writeHeaders(Http2Headers headers, boolean last) {
    connection.flushSoon();
    return codec.encoder().writeHeaders(context, id, headers, 0, last, context.newPromise());
  }

  private ChannelFuture writeData(ByteString data, boolean last) {
    connection.flushSoon();
    ByteBuf bytes = Unpooled.wrappedBuffer(data.toArrayUnsafe());
    return codec.encoder().writeData(context, id, bytes, 0, last, context.newPromise());
  }
}
