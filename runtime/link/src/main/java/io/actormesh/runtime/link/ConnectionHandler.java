package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameReader;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Netty handler that decodes frames and forwards channel events to a {@link Connection}. */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  private static final int MAX_HELLO_BYTES = 16 * 1024;

  private final Connection connection;
  private final LinkObserver observer;
  private final FrameReader reader;
  private String closeDetail = "the peer closed the connection";
  private boolean discarding;
  private long bytesRead;

  ConnectionHandler(
      Connection connection, LinkObserver observer, io.netty.buffer.ByteBufAllocator allocator) {
    this.connection = connection;
    this.observer = observer;
    this.reader = new FrameReader(allocator);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    connection.onActive(context.channel());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf received = (ByteBuf) message;
    if (discarding) {
      received.release();
      return;
    }
    bytesRead += received.readableBytes();
    try {
      reader.feed(received, connection);
      if (connection.isHandshaking() && reader.bufferedBytes() > MAX_HELLO_BYTES) {
        throw new LinkProtocolException(
            CloseReason.PROTOCOL_ERROR, "the first frame exceeds " + MAX_HELLO_BYTES + " bytes");
      }
    } catch (LinkProtocolException violation) {
      discarding = true;
      connection.onViolation(violation.reason(), violation.detail());
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    observer.onRead(bytesRead, reader.takeFrameCount());
    bytesRead = 0;
    connection.onReadComplete();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    // Defer the callback, because Netty can fire this event in the middle of a write.
    if (context.channel().isWritable()) {
      context.executor().execute(connection::onWritable);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    discarding = true;
    reader.close();
    connection.onClosed(closeDetail);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    reader.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Throwable root =
        cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
    if (root instanceof RuntimeException || root instanceof Error) {
      LOG.error("Closing a link connection after an unexpected exception", root);
    }
    closeDetail = String.valueOf(root.getMessage() == null ? root : root.getMessage());
    var unused = context.close();
  }
}
