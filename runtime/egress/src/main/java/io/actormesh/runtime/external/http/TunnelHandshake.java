package io.actormesh.runtime.external.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The CONNECT handshake with an HTTP proxy (RFC 9110, section 9.3.6). The handler removes itself
 * when the tunnel is open, and passes on any bytes that follow the proxy's response.
 */
final class TunnelHandshake extends ByteToMessageDecoder {

  private static final int MAX_HEAD_BYTES = 16 * 1024;
  private static final Pattern END_OF_HEAD = Pattern.compile("\n\r?\n");
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] (\\d{3})\\s");

  private final String target;
  private final Connector connector;
  private final Runnable onOpen;

  /**
   * Creates a handshake that starts when it is added to a connected channel.
   *
   * @param onOpen adds the handlers of the tunneled protocol to the end of the pipeline
   */
  TunnelHandshake(String target, Connector connector, Runnable onOpen) {
    this.target = target;
    this.connector = connector;
    this.onOpen = onOpen;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    String request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n\r\n";
    context
        .writeAndFlush(Unpooled.copiedBuffer(request, ISO_8859_1))
        .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    int length = Math.min(in.readableBytes(), MAX_HEAD_BYTES);
    String head = in.toString(in.readerIndex(), length, ISO_8859_1);
    Matcher end = END_OF_HEAD.matcher(head);
    if (!end.find()) {
      if (length == MAX_HEAD_BYTES) {
        fail(in, "the response headers for CONNECT exceed " + MAX_HEAD_BYTES + " bytes");
      }
      return;
    }
    in.skipBytes(end.end());
    Matcher statusLine = STATUS_LINE.matcher(head);
    if (!statusLine.lookingAt()) {
      fail(in, "the response to CONNECT is not valid HTTP/1.1");
      return;
    }
    int status = Integer.parseInt(statusLine.group(1));
    if (status / 100 == 2) {
      onOpen.run();
      context.pipeline().remove(this);
    } else if (status / 100 != 1) {
      fail(in, "the proxy refused CONNECT with status " + status);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    connector.fail("the proxy closed the connection without responding to CONNECT", null);
    super.channelInactive(context);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    connector.fail("CONNECT failed: " + Connector.reason(cause), cause);
  }

  private void fail(ByteBuf in, String problem) {
    in.skipBytes(in.readableBytes());
    connector.fail(problem, null);
  }
}
