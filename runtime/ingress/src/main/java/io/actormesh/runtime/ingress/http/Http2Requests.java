package io.actormesh.runtime.ingress.http;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of an HTTP/2 connection and dispatches them concurrently. This handler follows
 * the codec in the pipeline and receives frames through the codec's frame listener.
 */
final class Http2Requests extends ChannelInboundHandlerAdapter {

  /**
   * The flow control window of a stream in bytes, sized for about 100 Mbit/s at a round-trip time
   * of 50 ms.
   */
  private static final int STREAM_WINDOW = 512 * 1024;

  /**
   * The flow control window of the connection. It is larger than a stream's window so that a few
   * slowly consumed streams do not block the other streams.
   */
  private static final int CONNECTION_WINDOW = 16 * STREAM_WINDOW;

  private static final int BUDGET_PARTS = 8;

  private final int connectionWindow;
  private final HttpConnection connection;
  private final RequestReader reader;
  private final Http2ConnectionHandler codec;
  private final Http2Fields fields;
  private final Http2ResponseBatch batch;
  private final Http2Connection.PropertyKey exchanges;

  /**
   * The requests whose bodies are still expected. Each is dispatched at the end of a read cycle, or
   * when its wait for the body ends.
   */
  private final List<Http2Exchange> undispatched = new ArrayList<>();

  private @Nullable ChannelHandlerContext ctx;
  private @Nullable Http2Shutdown shutdown;
  private @Nullable Http2KeepAlive keepAlive;
  private boolean reading;
  private boolean flushing;

  Http2Requests(HttpConnection connection, InetSocketAddress client) {
    this.connection = connection;
    this.reader = new RequestReader(connection.context().secure(), client);
    int controlFrames = connection.context().frames().controlFrames();
    // Limit the connection window to a fraction of the memory budget, so that one fast upload
    // cannot exhaust a small budget.
    long share = connection.client().buffers().budget().limit() / BUDGET_PARTS;
    this.connectionWindow = (int) Math.max(2 * STREAM_WINDOW, Math.min(CONNECTION_WINDOW, share));
    this.codec =
        new Http2ConnectionHandlerBuilder()
            .server(true)
            .initialSettings(
                Http2Settings.defaultSettings()
                    .maxConcurrentStreams(connection.context().frames().maxStreams())
                    .initialWindowSize(STREAM_WINDOW)
                    .maxHeaderListSize(connection.context().maxHeadBytes()))
            .frameListener(new FrameListener())
            .headerSensitivityDetector((name, value) -> Http2Fields.isUnique(name))
            // Netty's flood limits are only a fallback. FrameGuard's limit on all control frames is
            // normally reached first.
            .decoderEnforceMaxConsecutiveEmptyDataFrames(controlFrames)
            // Netty's limit on resets is disabled, because it cannot exempt canceled gRPC calls.
            .decoderEnforceMaxRstFramesPerWindow(0, 0)
            // Disable Netty's shutdown timeout. HttpConnection resets the connection if its streams
            // do not complete in time.
            .gracefulShutdownTimeoutMillis(-1)
            .build();
    this.fields = new Http2Fields(connection.context().dates());
    this.batch = new Http2ResponseBatch(codec);
    this.exchanges = codec.connection().newKey();
    codec
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                Http2Exchange exchange = stream.getProperty(exchanges);
                if (exchange != null) {
                  exchange.onClosed();
                }
              }
            });
  }

  Http2ConnectionHandler codec() {
    return codec;
  }

  Http2Fields fields() {
    return fields;
  }

  Http2ResponseBatch batch() {
    return batch;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) throws Http2Exception {
    ctx = context.pipeline().context(codec);
    shutdown = new Http2Shutdown(codec, context());
    context.pipeline().addBefore(context().name(), null, batch);
    codec
        .connection()
        .local()
        .flowController()
        .incrementWindowSize(
            codec.connection().connectionStream(),
            connectionWindow - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    codec.flush(context());
  }

  /** Returns the codec's handler context. */
  ChannelHandlerContext context() {
    return requireNonNull(ctx);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    undispatched.removeIf(Http2Exchange::tryDispatch);
    if (keepAlive != null) {
      keepAlive.onRead();
    }
    // No flush is needed here, because the codec flushes after this method returns.
    reading = false;
    context.fireChannelReadComplete();
  }

  /** Starts to ping the connection whenever it is silent while streams are open. */
  void enableKeepAlive() {
    if (keepAlive == null) {
      keepAlive = new Http2KeepAlive(connection, codec, context());
    }
  }

  /**
   * Schedules a flush, so that all writes of the current event loop iteration are sent together.
   */
  void flushSoon() {
    if (!reading && !flushing) {
      flushing = true;
      context()
          .executor()
          .execute(
              () -> {
                flushing = false;
                codec.flush(context());
              });
    }
  }

  /**
   * Dispatches the request that upgraded the connection from HTTP/1.1. That request has no body.
   */
  void onUpgrade(Http2Headers head) throws Http2Exception {
    startRequest(Http2Exchange.UPGRADE_STREAM_ID, head, true);
  }

  private void startRequest(int id, Http2Headers head, boolean endOfStream) throws Http2Exception {
    if (shutdown().refuses(id)) {
      throw Http2Exception.streamError(id, Http2Error.REFUSED_STREAM, "The server is stopping");
    }
    if (head.method() == null
        || head.scheme() == null
        || head.path() == null
        || head.path().isEmpty()
        || head.contains(Http2Headers.PseudoHeaderName.PROTOCOL.value())) {
      // RFC 9113, section 8.3.1, defines the required pseudo-headers.
      throw Http2Exception.streamError(
          id, Http2Error.PROTOCOL_ERROR, "Missing or unsupported pseudo-header");
    }
    Http2Stream stream = codec.connection().stream(id);
    Http2Exchange exchange = new Http2Exchange(this, connection, reader, codec, stream, head);
    stream.setProperty(exchanges, exchange);
    if (endOfStream) {
      exchange.onEndOfStream();
    } else {
      undispatched.add(exchange);
    }
  }

  Http2Shutdown shutdown() {
    return requireNonNull(shutdown);
  }

  private final class FrameListener extends Http2FrameAdapter {

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int id,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean endOfStream)
        throws Http2Exception {
      onHeadersRead(context, id, headers, padding, endOfStream);
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int id,
        Http2Headers headers,
        int padding,
        boolean endOfStream)
        throws Http2Exception {
      reading = true;
      Http2Exchange exchange = codec.connection().stream(id).getProperty(exchanges);
      if (exchange == null) {
        startRequest(id, headers, endOfStream);
      } else {
        exchange.onTrailers(headers);
      }
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext context, long payload) {
      shutdown().onPingAck(payload);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int id, long errorCode) {
      Http2Stream stream = codec.connection().stream(id);
      Http2Exchange exchange = stream == null ? null : stream.getProperty(exchanges);
      if (exchange != null) {
        exchange.onReset();
      }
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean endOfStream) {
      reading = true;
      Http2Exchange exchange = codec.connection().stream(id).getProperty(exchanges);
      if (exchange == null) {
        return data.readableBytes() + padding;
      }
      exchange.onData(data);
      if (endOfStream) {
        exchange.onEndOfStream();
      }
      return padding;
    }
  }
}
