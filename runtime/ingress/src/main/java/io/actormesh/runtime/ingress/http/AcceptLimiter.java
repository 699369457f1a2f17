package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.time.LogThrottle;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops accepting connections while too many sockets are open, so that file descriptors remain
 * available for the admin port and the links between nodes. The connection limit alone is not
 * enough: excess connections are closed on other event loops, which can fall behind the event loop
 * that accepts them.
 */
final class AcceptLimiter extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(AcceptLimiter.class);

  /**
   * The number of sockets that may be open beyond the connection limit while they are being closed.
   */
  private static final int SLACK = 32;

  private static final long PAUSE_AFTER_FAILURE_MILLIS = 100;

  private final int maxSockets;
  private final Ticker ticker;
  private final LogThrottle logLimiter;
  private final AtomicInteger sockets = new AtomicInteger();

  AcceptLimiter(int maxConnections, Ticker ticker) {
    this.maxSockets = maxConnections + SLACK;
    this.ticker = ticker;
    this.logLimiter = LogThrottle.oncePerMinute(ticker.nowNanos());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    Channel server = ctx.channel();
    if (sockets.incrementAndGet() >= maxSockets) {
      update(server);
    }
    // Forward the socket before adding the close listener. Listeners need an event loop, which the
    // next handler assigns to the socket.
    ctx.fireChannelRead(message);
    ((Channel) message).closeFuture().addListener(closed -> onClosed(server));
  }

  private void onClosed(Channel server) {
    if (sockets.decrementAndGet() == maxSockets - 1) {
      LoopTasks.submit(server.eventLoop(), () -> update(server));
    }
  }

  private void update(Channel server) {
    var unused = server.config().setAutoRead(sockets.get() < maxSockets);
  }

  /**
   * Handles a failed accept by pausing briefly and logging at most one line per minute. By default,
   * Netty would log a stack trace for every failure.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (logLimiter.isDue(ticker.nowNanos())) {
      LOG.warn(
          "The ingress cannot accept connections: {}. If the process has run out of file"
              + " descriptors, raise ulimit -n",
          cause.getMessage());
    }
    var unusedPause = ctx.channel().config().setAutoRead(false);
    var unusedResume =
        ctx.executor()
            .schedule(
                () -> update(ctx.channel()), PAUSE_AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS);
  }
}
