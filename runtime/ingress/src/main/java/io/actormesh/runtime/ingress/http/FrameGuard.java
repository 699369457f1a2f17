package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.util.ReferenceCountUtil;

/**
 * Closes HTTP/2 connections that flood the server with control frames or send malformed frames.
 * After a violation, it discards all further input, sends a GOAWAY frame and closes the connection.
 * Inbound bytes reach the codec only after they have been checked.
 */
final class FrameGuard extends ChannelDuplexHandler {

  private static final int TYPE_OFFSET = 3;
  private static final int RESET = 3;
  private static final int RESET_LENGTH = 13;
  private static final int GO_AWAY = 7;
  private static final int GO_AWAY_LENGTH = 17;

  private final FrameLimits limits;
  private final FrameBudget budget;
  private final FrameScanner scan;
  private boolean rejected;

  /** The number of bytes of the current outbound frame that the codec has yet to write. */
  private int unwrittenBytes;

  private final BufferClaim partialInput;

  FrameGuard(FrameLimits limits, BufferClaim partialInput) {
    this.partialInput = partialInput;
    this.limits = limits;
    this.budget = new FrameBudget(limits.controlFrames(), limits.ticker());
    this.scan = new FrameScanner(budget, limits.headerBlock());
  }

  /**
   * Credits the frame budget for response data, to which the client may respond with control
   * frames.
   */
  void credit(int bytes) {
    budget.credit(bytes);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    FrameFault fault = rejected ? null : scan.read(bytes.nioBuffer());
    if (fault != null) {
      rejectConnection(ctx, fault);
    }
    if (rejected) {
      bytes.release();
    } else {
      ctx.fireChannelRead(bytes);
      partialInput.resize(scan.incompleteBytes());
    }
  }

  /**
   * Charges outbound RST_STREAM frames to the frame budget. A client can cause the same load as a
   * rapid reset attack by provoking the server into resetting streams.
   */
  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    boolean startsFrame = advance((ByteBuf) message);
    if (rejected) {
      ReferenceCountUtil.release(message);
      promise.tryFailure(new ClosedByGuardException());
    } else if (startsFrame && isReset((ByteBuf) message) && !budget.tryConsume(1)) {
      ReferenceCountUtil.release(message);
      promise.tryFailure(new ClosedByGuardException());
      rejectConnection(ctx, FrameFault.FLOOD);
    } else {
      if (startsFrame && isEnhanceYourCalm((ByteBuf) message)) {
        rejected = true;
        limits.observer().onConnectionAborted(FrameFault.FLOOD.reason());
      }
      var unused = ctx.write(message, promise);
    }
  }

  /**
   * Advances past an outbound buffer, and returns whether it starts with a frame header. The codec
   * writes a payload as a separate buffer, whose content can resemble a frame. A buffer that is
   * longer than its first frame contains only complete frames.
   */
  private boolean advance(ByteBuf bytes) {
    boolean startsFrame =
        unwrittenBytes == 0 && bytes.readableBytes() >= Http2CodecUtil.FRAME_HEADER_LENGTH;
    if (startsFrame) {
      unwrittenBytes =
          Http2CodecUtil.FRAME_HEADER_LENGTH + bytes.getUnsignedMedium(bytes.readerIndex());
    }
    unwrittenBytes = Math.max(0, unwrittenBytes - bytes.readableBytes());
    return startsFrame;
  }

  /**
   * Returns whether the frame is a GOAWAY with ENHANCE_YOUR_CALM. Netty's codec sends this frame
   * when the client exceeds one of the codec's limits, which vary between Netty versions.
   */
  private static boolean isEnhanceYourCalm(ByteBuf frame) {
    int from = frame.readerIndex();
    return frame.readableBytes() >= GO_AWAY_LENGTH
        && frame.getByte(from + TYPE_OFFSET) == GO_AWAY
        && frame.getInt(from + GO_AWAY_LENGTH - Integer.BYTES) == FrameFault.FLOOD.error();
  }

  private static boolean isReset(ByteBuf frame) {
    return frame.readableBytes() == RESET_LENGTH
        && frame.getByte(frame.readerIndex() + TYPE_OFFSET) == RESET;
  }

  private void rejectConnection(ChannelHandlerContext ctx, FrameFault fault) {
    rejected = true;
    limits.observer().onConnectionAborted(fault.reason());
    ByteBuf goAway = ctx.alloc().buffer(GO_AWAY_LENGTH);
    goAway.writeMedium(2 * Integer.BYTES).writeByte(GO_AWAY).writeByte(0).writeInt(0);
    goAway.writeInt(scan.lastStream()).writeInt(fault.error());
    ctx.writeAndFlush(goAway).addListener(written -> closeNow(ctx));
  }

  /**
   * Closes the connection without going through the HTTP/2 codec, which would wait for open streams
   * to complete.
   */
  private static void closeNow(ChannelHandlerContext ctx) {
    var unused = ctx.close();
  }

  /** The failure of a write that is attempted after the guard has rejected the connection. */
  private static final class ClosedByGuardException extends java.io.IOException {

    private static final long serialVersionUID = 1;

    ClosedByGuardException() {
      super("Connection closed because the client sent invalid or too many HTTP/2 frames");
    }

    @Override
    public Throwable fillInStackTrace() {
      return this;
    }
  }
}
