package io.actormesh.runtime.link.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;

/** A handler that converts request targets to the absolute form (RFC 9112, section 3.2.2). */
final class AbsoluteFormHandler extends ChannelOutboundHandlerAdapter {

  private final String origin;

  AbsoluteFormHandler(String address) {
    this.origin = "http://" + address;
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof HttpRequest request) {
      request.setUri(origin + request.uri());
    }
    var unused = context.write(message, promise);
  }
}
