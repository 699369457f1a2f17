package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Prevents request smuggling by rejecting ambiguous HTTP/1.1 framing before it reaches the decoder,
 * regardless of the application's Netty version. Bytes are forwarded unchanged, but the request
 * line and headers are buffered until they are complete. A rejected request or chunk is replaced by
 * a {@link FramingError}, and all further input is discarded.
 *
 * <p>This handler, the decoder and {@link RequestReader} together reject:
 *
 * <ul>
 *   <li>a {@code Content-Length} that accompanies {@code Transfer-Encoding}, is repeated even with
 *       equal values, or is empty, a list, signed, hexadecimal or longer than 18 digits
 *   <li>a {@code Transfer-Encoding} other than a single {@code chunked}, or any in HTTP/1.0
 *   <li>a header without a name or colon, with a space before the colon, or with control characters
 *   <li>a bare CR, a folded header line, or a line that ends with a bare LF, including chunk sizes
 *       and trailers
 *   <li>a chunk size that is not hexadecimal, exceeds 31 bits or is followed by whitespace, a chunk
 *       that is longer than its size, or an oversized chunk extension
 *   <li>a request target with a scheme other than {@code http}, {@code https}, {@code ws} and
 *       {@code wss}
 *   <li>a {@code Host} header that is missing in HTTP/1.1, repeated, invalid or different from the
 *       host in the request target
 * </ul>
 */
final class FramingGuard extends ChannelInboundHandlerAdapter {

  private final HttpServerContext context;
  private final FramingScanner scanner = new FramingScanner();
  private @Nullable ByteBuf buffered;
  private boolean rejected;

  private final BufferClaim memory;

  FramingGuard(HttpServerContext context, BufferClaim memory) {
    this.memory = memory;
    this.context = context;
  }

  /** Returns whether an incomplete request line, header section or chunk line is buffered. */
  boolean hasPartialHead() {
    return buffered != null;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (rejected) {
      bytes.release();
      return;
    }
    int completeBytes = scanner.scan(bytes.nioBuffer());
    FramingFault fault = scanner.fault();
    if (fault == null && buffered == null && completeBytes == bytes.readableBytes()) {
      ctx.fireChannelRead(bytes);
      return;
    }
    try {
      forward(ctx, bytes, completeBytes);
      if (fault == null && buffered != null && buffered.readableBytes() > context.maxHeadBytes()) {
        fault = FramingFault.HEAD_TOO_LARGE;
      }
      if (fault != null) {
        reject(ctx, fault);
      }
      memory.resize(buffered == null ? 0 : buffered.capacity());
    } finally {
      bytes.release();
    }
  }

  private void forward(ChannelHandlerContext ctx, ByteBuf bytes, int completeBytes) {
    ByteBuf before = buffered;
    if (completeBytes > 0) {
      buffered = null;
      ByteBuf part = bytes.readRetainedSlice(completeBytes);
      ctx.fireChannelRead(before == null ? part : append(ctx, before, part));
      before = null;
    }
    if (bytes.isReadable()) {
      // The remaining bytes are copied, because a slice would retain the whole read buffer.
      buffered = append(ctx, before, bytes.readRetainedSlice(bytes.readableBytes()));
    }
  }

  private static ByteBuf append(
      ChannelHandlerContext ctx, @Nullable ByteBuf before, ByteBuf after) {
    ByteBuf all =
        before == null ? ctx.alloc().buffer(Math.max(256, after.readableBytes())) : before;
    try {
      return all.writeBytes(after);
    } finally {
      after.release();
    }
  }

  private void reject(ChannelHandlerContext ctx, FramingFault fault) {
    rejected = true;
    String head = buffered == null ? "" : buffered.toString(StandardCharsets.ISO_8859_1);
    release();
    ctx.fireChannelRead(
        new FramingError(
            fault, scanner.inBody(), RequestLine.of(head), RejectedRequest.originOf(head)));
  }

  private void release() {
    if (buffered != null) {
      buffered.release();
      buffered = null;
    }
  }

  /** Forwards the buffered bytes when the connection switches to another protocol. */
  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    memory.close();
    ByteBuf rest = buffered;
    buffered = null;
    if (rest != null) {
      ctx.fireChannelRead(rest);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    release();
    ctx.fireChannelInactive();
  }
}
