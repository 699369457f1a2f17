package io.actormesh.runtime.admin.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The requests of one connection, whose responses are sent in order. Runs on the event loop. */
final class AdminConnection extends SimpleChannelInboundHandler<HttpObject> {

  private static final Logger LOG = LoggerFactory.getLogger(AdminConnection.class);

  private final AdminExchanges exchanges;
  private ByteArrayOutputStream body = new ByteArrayOutputStream();
  private CompletionStage<?> responses = CompletableFuture.completedFuture(null);
  private @Nullable HttpRequest head;
  private @Nullable Future<?> timeout;
  private long bodyBytes;
  private int unanswered;
  private boolean ended;

  AdminConnection(AdminExchanges exchanges) {
    this.exchanges = exchanges;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
    if (message instanceof HttpRequest request && !ended) {
      head = request;
      body = new ByteArrayOutputStream();
      bodyBytes = 0;
      timeout =
          context
              .executor()
              .schedule(
                  () -> finish(context, RequestBody.TIMED_OUT),
                  RequestBody.TIMEOUT.toMillis(),
                  TimeUnit.MILLISECONDS);
    }
    if (message instanceof HttpContent content) {
      append(content.content());
    }
    if (message.decoderResult().isFailure()) {
      finish(context, RequestBody.TRUNCATED);
    } else if (bodyBytes > RequestBody.MAX_READ_BYTES) {
      finish(context, RequestBody.TOO_LARGE);
    } else if (message instanceof LastHttpContent) {
      finish(context, RequestBody.COMPLETE);
    }
  }

  private void append(ByteBuf bytes) {
    bodyBytes += bytes.readableBytes();
    int kept = Math.min(bytes.readableBytes(), RequestBody.MAX_BYTES + 1 - body.size());
    body.writeBytes(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), kept));
  }

  private void finish(ChannelHandlerContext context, RequestBody result) {
    HttpRequest request = head;
    if (request == null || timeout == null) {
      return;
    }
    head = null;
    timeout.cancel(false);
    boolean last = AdminExchanges.isLast(request, result);
    ended = last;
    byte[] content = body.toByteArray();
    count(context, 1);
    responses =
        responses
            .thenCompose(sent -> exchanges.answer(context.channel(), request, content, result))
            .whenCompleteAsync(
                (sent, failure) -> {
                  count(context, -1);
                  if (failure != null) {
                    exceptionCaught(context, failure);
                  } else if (last) {
                    close(context);
                  }
                },
                context.executor());
  }

  /** Stops reading while a pipelined request waits, which bounds the memory of a connection. */
  private void count(ChannelHandlerContext context, int change) {
    unanswered += change;
    // Netty closes a half-closed connection that is read again.
    boolean open = !((DuplexChannel) context.channel()).isInputShutdown();
    var unused = context.channel().config().setAutoRead(open && unanswered <= 1);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent) {
      close(context);
    } else if (event instanceof ChannelInputShutdownEvent) {
      finish(context, RequestBody.TRUNCATED);
      count(context, 0);
      var unused = responses.thenRun(() -> close(context));
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("Closing a connection to the admin port", cause);
    close(context);
  }

  private static void close(ChannelHandlerContext context) {
    var unused = context.close();
  }
}
