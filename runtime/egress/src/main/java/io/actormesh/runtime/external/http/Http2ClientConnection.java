package io.actormesh.runtime.external.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 connection, which dispatches frames to its streams. Used only on its event loop. */
final class Http2ClientConnection extends Http2FrameAdapter implements PooledConnection {

  private static final int CONNECTION_WINDOW_INCREMENT = 4 * 1024 * 1024;
  private static final int LAST_STREAM_ID = Integer.MAX_VALUE - 2;
  private static final long IDLE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The time without any frame after which a canceled request makes the connection suspect. */
  private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int PROBE_AFTER_SECONDS = 5;
  private static final int DEAD_AFTER_SECONDS = 20;

  /** The round-trip time above which the initial window of a stream limits its throughput. */
  private static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final ConnectionPool pool;
  private final Channel channel;
  private final Connector connector;
  private final IntObjectMap<Http2ClientStream> streams = new IntObjectHashMap<>();

  /** The streams that have received frames in the current read. */
  private final Deque<Http2ClientStream> readable = new ArrayDeque<>();

  private @Nullable Http2ClientCodec codec;
  private @Nullable ChannelHandlerContext context;
  private @Nullable Throwable error;
  private long lastUsedNanos;
  private long silentSinceNanos;
  private boolean awaitingFrame;
  private boolean established;
  private boolean flushScheduled;
  private boolean retired;
  private int silentSeconds;
  private long settingsSentNanos;
  private boolean distant;
  private boolean probing;

  /** Whether the connection takes no new streams until the server has sent a frame. */
  private boolean suspect;

  private Http2ClientConnection(ConnectionPool pool, Channel channel, Connector connector) {
    this.pool = pool;
    this.channel = channel;
    this.connector = connector;
    this.lastUsedNanos = pool.upstream().nowNanos();
    this.settingsSentNanos = lastUsedNanos;
  }

  /** Sends the preface. The connector succeeds when the server's settings arrive. */
  static void install(ConnectionPool pool, Channel channel, Connector connector) {
    Http2ClientConnection connection = new Http2ClientConnection(pool, channel, connector);
    Http2ClientCodec codec = Http2ClientCodec.create(connection);
    connection.codec = codec;
    codec
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                connection.onStreamClosed(stream.id());
              }
            });
    channel.pipeline().addLast(codec);
    connection.context = channel.pipeline().context(codec);
    channel.closeFuture().addListener(closed -> connection.onClosed());
    channel.flush();
  }

  Http2ClientCodec codec() {
    return Objects.requireNonNull(codec);
  }

  ChannelHandlerContext context() {
    return Objects.requireNonNull(context);
  }

  @Override
  public boolean isAvailable() {
    return !retired
        && !suspect
        && channel.isActive()
        && codec().connection().local().canOpenStream();
  }

  @Override
  public boolean isExpired(long nowNanos) {
    return streams.isEmpty() && nowNanos - lastUsedNanos > IDLE_TIMEOUT_NANOS;
  }

  @Override
  public void retire() {
    retired = true;
    flushSoon();
  }

  @Override
  public void start(ClientExchange exchange) {
    int id = codec().connection().local().incrementAndGetNextStreamId();
    retired |= id >= LAST_STREAM_ID;
    lastUsedNanos = pool.upstream().nowNanos();
    if (!awaitingFrame) {
      awaitingFrame = true;
      silentSinceNanos = lastUsedNanos;
    }
    Http2ClientStream stream = new Http2ClientStream(this, id, exchange);
    streams.put(id, stream);
    String scheme = pool.upstream().settings().tls() == null ? "http" : "https";
    stream.start(RequestHeads.http2(exchange.request(), scheme, pool.upstream().authority()));
  }

  /**
   * Flushes after the current task, so that concurrent requests share a system call. Also closes a
   * retired connection that has no streams.
   */
  void flushSoon() {
    if (flushScheduled || !channel.isOpen()) {
      return;
    }
    flushScheduled = true;
    pool.loop()
        .execute(
            () -> {
              flushScheduled = false;
              channel.flush();
              if (retired && streams.isEmpty()) {
                var unused = channel.close();
              }
            });
  }

  /** Stops dispatching frames to a stream whose exchange has ended. */
  void remove(int id) {
    streams.remove(id);
    if (awaitingFrame && pool.upstream().nowNanos() - silentSinceNanos > SILENCE_NANOS) {
      suspect = true;
      probe();
    }
    if (retired) {
      flushSoon();
    }
  }

  /**
   * Detects a dead server. The pool calls this method once per second; calls are counted instead of
   * time, so that a pause of this JVM does not count as silence.
   */
  void checkSilence() {
    silentSeconds = streams.isEmpty() && !suspect ? 0 : silentSeconds + 1;
    if (silentSeconds >= DEAD_AFTER_SECONDS) {
      retire();
      List.copyOf(streams.values()).forEach(stream -> stream.onSilence(DEAD_AFTER_SECONDS));
    } else if (silentSeconds >= PROBE_AFTER_SECONDS) {
      probe();
    }
  }

  /**
   * Sends an empty SETTINGS frame, which the server must acknowledge. gRPC servers disconnect a
   * client that sends frequent pings.
   */
  private void probe() {
    if (!probing && channel.isActive()) {
      probing = true;
      settingsSentNanos = pool.upstream().nowNanos();
      var unused =
          codec().encoder().writeSettings(context(), new Http2Settings(), context().newPromise());
      flushSoon();
    }
  }

  @Override
  public void onSettingsAckRead(ChannelHandlerContext ctx) {
    probing = false;
    distant = pool.upstream().nowNanos() - settingsSentNanos > DISTANT_NANOS;
  }

  boolean isDistant() {
    return distant;
  }

  @Override
  public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings)
      throws Http2Exception {
    if (established) {
      pool.onCapacity();
    } else if (isAvailable()) {
      established = true;
      Http2Connection state = codec().connection();
      state
          .local()
          .flowController()
          .incrementWindowSize(state.connectionStream(), CONNECTION_WINDOW_INCREMENT);
      connector.succeed(this);
    } else {
      connector.fail("the server allows no concurrent HTTP/2 streams", null);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx, int id, Http2Headers headers, int padding, boolean last) {
    Http2ClientStream stream = streams.get(id);
    if (stream != null) {
      markReadable(stream);
      stream.onHeaders(headers, last);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean last) {
    onHeadersRead(ctx, id, headers, padding, last);
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean last) {
    Http2ClientStream stream = streams.get(id);
    if (stream == null) {
      return data.readableBytes() + padding;
    }
    markReadable(stream);
    stream.onData(data, last);
    return padding;
  }

  @Override
  public void onRstStreamRead(ChannelHandlerContext ctx, int id, long code) {
    Http2ClientStream stream = streams.get(id);
    if (stream != null) {
      stream.onReset(code);
    }
  }

  @Override
  public void onGoAwayRead(ChannelHandlerContext ctx, int lastId, long code, ByteBuf debugData) {
    retire();
    for (Http2ClientStream stream : List.copyOf(streams.values())) {
      stream.onGoAway(lastId);
    }
    pool.onCapacity();
  }

  private void markReadable(Http2ClientStream stream) {
    awaitingFrame = false;
    if (!stream.equals(readable.peekLast())) {
      readable.add(stream);
    }
  }

  void onReadComplete() {
    awaitingFrame = false;
    silentSeconds = 0;
    if (suspect) {
      suspect = false;
      pool.onCapacity();
    }
    for (Http2ClientStream next = readable.poll(); next != null; next = readable.poll()) {
      next.onReadComplete();
    }
  }

  void onStreamError(Http2Exception.StreamException cause) {
    Http2ClientStream stream = streams.get(cause.streamId());
    if (stream != null) {
      stream.onError(cause);
    }
  }

  void onError(Throwable cause) {
    retired = true;
    if (error == null) {
      error = cause;
    }
    connector.fail(
        cause instanceof Http2Exception
            ? "the server does not speak HTTP/2 on this port"
            : "HTTP/2 handshake failed: " + Connector.reason(cause),
        cause);
  }

  private void onStreamClosed(int id) {
    Http2ClientStream stream = streams.get(id);
    if (stream != null) {
      stream.onLost(error);
    }
    pool.onCapacity();
  }

  private void onClosed() {
    connector.fail("the server closed the connection instead of starting HTTP/2", null);
    pool.onClosed(this);
  }
}
