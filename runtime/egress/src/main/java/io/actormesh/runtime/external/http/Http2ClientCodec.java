package io.actormesh.runtime.external.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import org.jspecify.annotations.Nullable;

/** Netty's HTTP/2 codec, configured for a client that reports errors to its connection. */
final class Http2ClientCodec extends Http2ConnectionHandler {

  /**
   * The initial flow control window of a stream, which bounds the undelivered bytes of a response.
   */
  private static final int STREAM_WINDOW_BYTES = 128 * 1024;

  private final Http2ClientConnection owner;

  private Http2ClientCodec(
      Http2ConnectionDecoder decoder,
      Http2ConnectionEncoder encoder,
      Http2Settings settings,
      Http2ClientConnection owner) {
    super(decoder, encoder, settings);
    this.owner = owner;
  }

  static Http2ClientCodec create(Http2ClientConnection owner) {
    return new Builder(owner).create();
  }

  @Override
  protected void onStreamError(
      ChannelHandlerContext context,
      boolean outbound,
      Throwable cause,
      Http2Exception.StreamException error) {
    owner.onStreamError(error);
    super.onStreamError(context, outbound, cause, error);
  }

  @Override
  protected void onConnectionError(
      ChannelHandlerContext context,
      boolean outbound,
      Throwable cause,
      @Nullable Http2Exception error) {
    owner.onError(cause);
    super.onConnectionError(context, outbound, cause, error);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    owner.onError(cause);
    var unused = context.close();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) throws Exception {
    owner.onReadComplete();
    super.channelReadComplete(context);
  }

  private static final class Builder
      extends AbstractHttp2ConnectionHandlerBuilder<Http2ClientCodec, Builder> {

    private final Http2ClientConnection owner;

    Builder(Http2ClientConnection owner) {
      this.owner = owner;
    }

    Http2ClientCodec create() {
      Http2Connection state = new DefaultHttp2Connection(false);
      // The connection window is refilled on receipt, so that a slow reader stalls only its stream.
      state.local().flowController(new DefaultHttp2LocalFlowController(state, 0.5f, true));
      return connection(state)
          .frameListener(owner)
          .gracefulShutdownTimeoutMillis(0)
          .initialSettings(
              new Http2Settings()
                  .pushEnabled(false)
                  .initialWindowSize(STREAM_WINDOW_BYTES)
                  .maxHeaderListSize(Http1Decoder.MAX_HEADER_BYTES))
          .build();
    }

    @Override
    protected Http2ClientCodec build(
        Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
      return new Http2ClientCodec(decoder, encoder, settings, owner);
    }
  }
}
