package io.actormesh.runtime.link;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * A handler that delays the bytes of a connection in both directions as configured in {@link
 * NetworkFaults}, and then delivers them in order, as TCP does after an outage. Confined to the
 * connection's event loop.
 */
final class DelayedBytesHandler extends ChannelDuplexHandler {

  /** The interval at which delayed bytes are checked for delivery. */
  private static final long POLL_INTERVAL_MILLIS = 20;

  private sealed interface DelayedMessage {}

  private record Read(Object message, long dueNanos) implements DelayedMessage {}

  private record Write(Object message, ChannelPromise promise, long dueNanos)
      implements DelayedMessage {}

  private final NetworkFaults faults;
  private final String peer;
  private final Queue<DelayedMessage> pending = new ArrayDeque<>();
  private boolean pollScheduled;

  /**
   * Creates a handler for the connection to a peer.
   *
   * @param peer the cluster address of the peer, as {@code host:port}
   */
  DelayedBytesHandler(NetworkFaults faults, String peer) {
    this.faults = faults;
    this.peer = peer;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    faults.onChannelOpened(context.channel(), peer);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    forwardOrDelay(context, new Read(message, nextDueNanos()));
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    forwardOrDelay(context, new Write(message, promise, nextDueNanos()));
  }

  private long nextDueNanos() {
    return faults.nowNanos() + faults.delayNanos(peer);
  }

  private void forwardOrDelay(ChannelHandlerContext context, DelayedMessage bytes) {
    if (pending.isEmpty() && isDeliverable(bytes)) {
      forward(context, bytes);
    } else {
      pending.add(bytes);
      schedulePoll(context);
    }
  }

  private boolean isDeliverable(DelayedMessage bytes) {
    long due = bytes instanceof Read read ? read.dueNanos() : ((Write) bytes).dueNanos();
    return !faults.isCut(peer) && faults.nowNanos() - due >= 0;
  }

  private static void forward(ChannelHandlerContext context, DelayedMessage bytes) {
    if (bytes instanceof Write write) {
      var unused = context.write(write.message(), write.promise());
    } else {
      context.fireChannelRead(((Read) bytes).message());
    }
  }

  private void schedulePoll(ChannelHandlerContext context) {
    if (!pollScheduled && context.channel().isOpen()) {
      pollScheduled = true;
      var unused =
          context
              .executor()
              .schedule(() -> poll(context), POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void poll(ChannelHandlerContext context) {
    pollScheduled = false;
    boolean forwarded = false;
    while (!pending.isEmpty() && isDeliverable(pending.element())) {
      forward(context, pending.remove());
      forwarded = true;
    }
    if (forwarded) {
      context.fireChannelReadComplete();
      context.flush();
    }
    if (!pending.isEmpty()) {
      schedulePoll(context);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    faults.onChannelClosed(context.channel());
    for (DelayedMessage bytes : pending) {
      if (bytes instanceof Write write) {
        ReferenceCountUtil.release(write.message());
        write.promise().tryFailure(new ClosedChannelException());
      } else {
        ReferenceCountUtil.release(((Read) bytes).message());
      }
    }
    pending.clear();
  }
}
