package io.actormesh.runtime.ingress.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import javax.net.ssl.SSLEngine;

/** Adds the handlers for the HTTP version that was negotiated with ALPN in the TLS handshake. */
final class AlpnHandler extends ChannelInboundHandlerAdapter {

  private final HttpConnection connection;
  private final SSLEngine engine;

  AlpnHandler(HttpConnection connection, SSLEngine engine) {
    this.connection = connection;
    this.engine = engine;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
      connection.setTlsSession(engine.getSession());
      if (ApplicationProtocolNames.HTTP_2.equals(engine.getApplicationProtocol())) {
        connection.addHttp2();
      } else {
        connection.addHttp1();
      }
      ctx.pipeline().remove(this);
    }
    ctx.fireUserEventTriggered(event);
  }
}
