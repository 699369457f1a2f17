package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.ingress.connection.ForwardingHeaders;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpServerUpgradeHandler;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ServerUpgradeCodec;
import io.netty.handler.codec.http2.HttpConversionUtil;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Upgrades a cleartext HTTP/1.1 connection to HTTP/2 (h2c). If the request has a body, the upgrade
 * is ignored, as HTTP permits, and the request is served over HTTP/1.1.
 */
final class Http2Upgrade {

  private static final String H2C = "h2c";
  private static final int SETTING_BYTES = 6;

  private Http2Upgrade() {}

  static boolean isOffered(HttpRequest request, HttpConnection connection) {
    String protocol = request.headers().get(HttpHeaderNames.UPGRADE);
    return protocol != null
        && protocol.equalsIgnoreCase(H2C)
        && connection.context().http2()
        && connection.context().h2cUpgrade()
        && !connection.context().secure()
        && connection.isFromLoopback()
        && !isProxied(request, connection)
        && !connection.isDraining()
        && isValidSettingsHeader(
            request.headers().getAll(Http2CodecUtil.HTTP_UPGRADE_SETTINGS_HEADER));
  }

  /**
   * Returns whether a proxy has forwarded the request. Such a request must not be upgraded, because
   * the proxy would then tunnel all further requests without applying its rules to them.
   */
  private static boolean isProxied(HttpRequest request, HttpConnection connection) {
    boolean hostSeen = false;
    for (Map.Entry<String, String> header : request.headers()) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      hostSeen |= name.equals("host");
      // An Upgrade header before Host indicates nginx, which writes the headers from
      // proxy_set_header first. Direct clients send Host first.
      if (ForwardingHeaders.indicatesProxy(name) || (name.equals("upgrade") && !hostSeen)) {
        return true;
      }
    }
    return connection.isFromTrustedProxy();
  }

  /**
   * Returns whether there is exactly one well-formed {@code HTTP2-Settings} header, as an upgrade
   * requires (RFC 7540, section 3.2.1). Netty checks this too, but it logs each violation, which
   * would let clients flood the log.
   */
  private static boolean isValidSettingsHeader(List<String> headers) {
    if (headers.size() != 1) {
      return false;
    }
    try {
      return Base64.getUrlDecoder().decode(headers.get(0)).length % SETTING_BYTES == 0;
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }

  /**
   * Performs the upgrade and dispatches the request on stream 1. If Netty rejects the upgrade, the
   * request is passed back to the HTTP/1.1 handler unchanged.
   */
  static void upgrade(ChannelHandlerContext ctx, HttpConnection connection, HttpRequest request) {
    ChannelPipeline pipeline = ctx.pipeline();
    Http2Requests requests = connection.http2Requests();
    HttpServerUpgradeHandler handler =
        new HttpServerUpgradeHandler(
            upgradeContext -> {
              pipeline.remove(FramingGuard.class);
              pipeline.remove(HttpResponseEncoder.class);
              pipeline.remove(HttpRequestDecoder.class);
              pipeline.remove(ctx.handler());
              pipeline.addBefore(upgradeContext.name(), null, connection.frameGuard());
            },
            protocol -> upgradeCodec(requests));
    pipeline.addBefore(ctx.name(), null, handler);
    ChannelHandlerContext upgrading = pipeline.context(handler);
    try {
      handler.channelRead(upgrading, request);
      handler.channelRead(upgrading, LastHttpContent.EMPTY_LAST_CONTENT);
      if (pipeline.context(requests) != null) {
        request.headers().set(HttpConversionUtil.ExtensionHeaderNames.SCHEME.text(), "http");
        requests.onUpgrade(HttpConversionUtil.toHttp2Headers(request, true));
      }
    } catch (Exception failure) {
      pipeline.fireExceptionCaught(failure);
    }
    if (pipeline.context(handler) != null) {
      pipeline.remove(handler);
    }
  }

  /**
   * Adds the request handler itself, because the constructor that would do so is private in Netty
   * 4.1.
   */
  private static Http2ServerUpgradeCodec upgradeCodec(Http2Requests requests) {
    return new Http2ServerUpgradeCodec(requests.codec()) {
      @Override
      public void upgradeTo(ChannelHandlerContext ctx, FullHttpRequest request) {
        super.upgradeTo(ctx, request);
        ChannelPipeline pipeline = ctx.pipeline();
        pipeline.addAfter(pipeline.context(requests.codec()).name(), null, requests);
      }
    };
  }
}
