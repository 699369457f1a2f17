package io.actormesh.runtime.ingress.http;

import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;
import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes small, complete HTTP/2 responses into one buffer per flush. Netty's encoder needs two
 * buffers and several promises for each frame, which costs a quarter of the CPU time of a gRPC
 * call.
 *
 * <p>The batch shares the codec's HPACK table, flow control windows and stream states. Header
 * blocks must be sent in the order in which they were encoded, so this handler precedes the codec
 * in the pipeline, and writes the batch before any frame of the codec. Must be used on the event
 * loop.
 */
final class Http2ResponseBatch extends ChannelOutboundHandlerAdapter {

  /**
   * The maximum size of a body or header list. It is below the smallest allowed maximum frame size,
   * so each fits into one frame.
   */
  private static final int MAX_PART_BYTES = 8 * 1024;

  /** The size at which a batch is written, so that it counts toward the channel's writability. */
  private static final int MAX_BATCH_BYTES = 16 * 1024;

  /** The initial capacity is small because a client that does not read retains every buffer. */
  private static final int INITIAL_CAPACITY = 512;

  /** The overhead of a field in a header list (RFC 9113, section 6.5.2). */
  private static final int FIELD_OVERHEAD = 32;

  private record Batch(ByteBuf frames, ChannelPromise written) {}

  private final Http2ConnectionHandler codec;
  private final Http2RemoteFlowController windows;
  private final @Nullable Http2HeadersEncoder hpack;
  private @Nullable ChannelHandlerContext ctx;
  private @Nullable Batch batch;

  Http2ResponseBatch(Http2ConnectionHandler codec) {
    this.codec = codec;
    this.windows = codec.encoder().flowController();
    // The codec exposes its HPACK encoder only as a configuration. If a Netty version separates the
    // two, all responses go through the codec.
    this.hpack =
        codec.encoder().configuration().headersConfiguration()
                instanceof Http2HeadersEncoder encoder
            ? encoder
            : null;
  }

  /**
   * Adds a response, which the next flush sends, and closes its stream once it has been written.
   *
   * @return the result of the write, or null if the caller must use the codec because the response
   *     is large, has to wait for flow control, or precedes the end of the request
   */
  @Nullable ChannelFuture tryAdd(
      Http2Stream stream, Http2Headers headers, byte[] body, @Nullable Http2Headers trailers) {
    if (!canSend(stream, body.length) || !fits(headers) || (trailers != null && !fits(trailers))) {
      return null;
    }
    Batch current = batch == null ? start() : batch;
    ByteBuf frames = current.frames();
    int start = frames.writerIndex();
    try {
      addHeaders(frames, stream, headers, body.length == 0 && trailers == null);
      if (body.length > 0) {
        addData(frames, stream, body, trailers == null);
      }
      if (trailers != null) {
        addHeaders(frames, stream, trailers, true);
      }
    } catch (Http2Exception failure) {
      frames.writerIndex(start);
      codec.onError(windows.channelHandlerContext(), true, failure);
      return current.written().channel().newFailedFuture(failure);
    }
    codec.closeStreamLocal(stream, current.written());
    if (frames.readableBytes() >= MAX_BATCH_BYTES) {
      writeBatch();
    }
    return current.written();
  }

  private boolean canSend(Http2Stream stream, int bodyBytes) {
    return stream.state() == Http2Stream.State.HALF_CLOSED_REMOTE
        && !stream.isResetSent()
        && bodyBytes <= MAX_PART_BYTES
        && bodyBytes <= windows.windowSize(stream)
        && bodyBytes <= windows.windowSize(codec.connection().connectionStream())
        && requireNonNull(ctx).channel().isWritable();
  }

  private boolean fits(Http2Headers fields) {
    long bytes = 0;
    for (Map.Entry<CharSequence, CharSequence> field : fields) {
      bytes += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD;
    }
    return hpack != null
        && bytes <= Math.min(MAX_PART_BYTES, hpack.configuration().maxHeaderListSize());
  }

  private Batch start() {
    ChannelHandlerContext context = requireNonNull(ctx);
    Batch started = new Batch(context.alloc().ioBuffer(INITIAL_CAPACITY), context.newPromise());
    started
        .written()
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                codec.onError(windows.channelHandlerContext(), true, done.cause());
              }
            });
    batch = started;
    return started;
  }

  private void addHeaders(ByteBuf frames, Http2Stream stream, Http2Headers fields, boolean last)
      throws Http2Exception {
    int start = frames.writerIndex();
    int flags = Http2Flags.END_HEADERS | (last ? Http2Flags.END_STREAM : 0);
    addFrameHeader(frames, 0, Http2FrameTypes.HEADERS, flags, stream);
    requireNonNull(hpack).encodeHeaders(stream.id(), fields, frames);
    frames.setMedium(start, frames.writerIndex() - start - FRAME_HEADER_LENGTH);
    stream.headersSent(false);
  }

  private void addData(ByteBuf frames, Http2Stream stream, byte[] body, boolean last)
      throws Http2Exception {
    int flags = last ? Http2Flags.END_STREAM : 0;
    addFrameHeader(frames, body.length, Http2FrameTypes.DATA, flags, stream);
    frames.writeBytes(body);
    windows.incrementWindowSize(stream, -body.length);
    windows.incrementWindowSize(codec.connection().connectionStream(), -body.length);
  }

  private static void addFrameHeader(
      ByteBuf frames, int length, int type, int flags, Http2Stream stream) {
    frames.writeInt((length << Byte.SIZE) | type).writeByte(flags).writeInt(stream.id());
  }

  private void writeBatch() {
    Batch current = batch;
    if (current != null) {
      batch = null;
      var unused = requireNonNull(ctx).write(current.frames(), current.written());
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    ctx = context;
  }

  @Override
  public void write(ChannelHandlerContext context, Object frame, ChannelPromise promise) {
    writeBatch();
    var unused = context.write(frame, promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    writeBatch();
    context.flush();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    // The channel is closed, so this write releases the buffer and fails the promise.
    writeBatch();
  }
}
