package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.logging.Untraced;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a peer and retries until a handshake succeeds. Retries at a short fixed interval
 * while the peer does not yet see this node as a member, and with exponential backoff after other
 * failures. Confined to the lane's event loop.
 */
final class ConnectionDialer {

  /** The interval at which the lane is notified that a connection attempt is still in progress. */
  static final long FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long MEMBERSHIP_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The maximum random delay before a connection is renewed, so that the peers of a node with new
   * certificates do not all reconnect at the same time.
   */
  private static final long RENEWAL_JITTER_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final LinkLane lane;
  private final LinkContext context;
  private final LoopResources resources;
  private final Backoff backoff;
  private @Nullable CallerConnection pendingConnection;
  private @Nullable Future<?> timer;
  private @Nullable Future<?> failoverTimer;
  private long firstDialNanos;
  private boolean dialing;
  private boolean renewalPending;
  private boolean stopped;

  ConnectionDialer(LinkLane lane, LinkContext context, LoopResources resources) {
    this.lane = lane;
    this.context = context;
    this.resources = resources;
    this.backoff = new Backoff(context.times(), context.environment().random());
  }

  void dial() {
    if (dialing || stopped) {
      return;
    }
    dialing = true;
    firstDialNanos = context.ticker().nowNanos();
    cancel(failoverTimer);
    failoverTimer = newTimer(FAILOVER_NANOS, this::onFailoverTimer);
    connect();
  }

  private void onFailoverTimer() {
    if (dialing && !stopped) {
      failoverTimer = newTimer(FAILOVER_NANOS, this::onFailoverTimer);
      lane.onSlowDial();
    }
  }

  /**
   * Opens a replacement connection. If a connection attempt is already in progress, the replacement
   * is opened after that attempt succeeds.
   */
  void renew() {
    if (dialing) {
      renewalPending = true;
    } else if (!stopped) {
      schedule(context.environment().random().nextLong(RENEWAL_JITTER_NANOS), this::dial);
    }
  }

  /** Returns whether a connection attempt is in progress. */
  boolean isDialing() {
    return dialing;
  }

  /** Schedules the next connection attempt after a backoff delay. */
  void redialLater() {
    if (!stopped) {
      dialing = false;
      schedule(backoff.nextNanos(), this::dial);
    }
  }

  void onHandshakeSucceeded() {
    cancel(timer);
    dialing = false;
    pendingConnection = null;
    backoff.reset();
    if (renewalPending) {
      renewalPending = false;
      renew();
    }
  }

  /**
   * Stops connecting without any cleanup. Used after the event loops have terminated and closed all
   * channels.
   */
  void markStopped() {
    stopped = true;
  }

  void stop() {
    stopped = true;
    cancel(timer);
    cancel(failoverTimer);
    CallerConnection connection = pendingConnection;
    pendingConnection = null;
    if (connection != null) {
      connection.close(LinkFailure.CLOSED, CloseReason.SHUTDOWN, "the link was closed");
    }
  }

  /** Handles a connection that closed before its handshake completed. */
  void onClosed(CallerConnection connection, String reason) {
    if (connection != pendingConnection || stopped) {
      return;
    }
    pendingConnection = null;
    cancel(timer);
    boolean notYetMember = connection.peerCloseReason() == CloseReason.NOT_YET_IN_VIEW;
    if (notYetMember && remainingNanos() > MEMBERSHIP_RETRY_NANOS) {
      schedule(MEMBERSHIP_RETRY_NANOS, this::connect);
    } else {
      lane.redialLater(reason);
    }
  }

  private void connect() {
    if (stopped) {
      return;
    }
    LinkPeer peer = lane.peer();
    long timeout = Math.max(1, TimeUnit.NANOSECONDS.toMillis(remainingNanos()));
    schedule(remainingNanos(), () -> onTimeout(timeout));
    var unused =
        Untraced.call(
                () ->
                    new Bootstrap()
                        .group(resources.loop())
                        .channel(context.environment().loops().channel())
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .option(ChannelOption.ALLOCATOR, context.allocator())
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout)
                        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, waterMark(context.limits()))
                        .handler(pipeline(peer, timeout))
                        .connect(peer.linkHost(), peer.linkPort()))
            .addListener((ChannelFuture done) -> onConnectComplete(done));
  }

  private ChannelInitializer<Channel> pipeline(LinkPeer peer, long timeoutMillis) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        context.environment().loops().add(channel);
        NetworkFaults faults = context.environment().faults();
        if (faults != null) {
          channel.pipeline().addLast(new DelayedBytesHandler(faults, peer.nodeAddress()));
        }
        LinkTls tls = context.settings().tls();
        if (tls != null) {
          channel
              .pipeline()
              .addLast(tls.newClientHandler(peer.linkHost(), peer.linkPort(), timeoutMillis));
        }
        CallerConnection connection = new CallerConnection(lane, context, resources, channel);
        pendingConnection = connection;
        channel
            .pipeline()
            .addLast(new ConnectionHandler(connection, context.observer(), context.allocator()));
      }
    };
  }

  private void onConnectComplete(ChannelFuture done) {
    Throwable cause = done.cause();
    CallerConnection connection = pendingConnection;
    if (cause != null && connection != null) {
      connection.onClosed(String.valueOf(cause.getMessage()));
    } else if (cause != null && !stopped) {
      cancel(timer);
      lane.redialLater(String.valueOf(cause.getMessage()));
    } else if (stopped) {
      var unused = done.channel().close();
    }
  }

  private void onTimeout(long millis) {
    CallerConnection connection = pendingConnection;
    if (connection != null) {
      connection.close(
          LinkFailure.NOT_CONNECTED,
          CloseReason.SHUTDOWN,
          "Handshake with " + lane.describePeer() + " timed out after " + millis + " ms");
    }
  }

  private long remainingNanos() {
    long elapsed = context.ticker().nowNanos() - firstDialNanos;
    return Math.max(0, context.times().connectTimeout().toNanos() - elapsed);
  }

  private void schedule(long nanos, Runnable task) {
    cancel(timer);
    timer = newTimer(nanos, task);
  }

  private @Nullable Future<?> newTimer(long nanos, Runnable task) {
    try {
      return resources.loop().schedule(task, nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException shutDown) {
      stopped = true;
      return null;
    }
  }

  private static void cancel(@Nullable Future<?> scheduled) {
    if (scheduled != null) {
      scheduled.cancel(false);
    }
  }

  static WriteBufferWaterMark waterMark(LinkLimits limits) {
    return new WriteBufferWaterMark(limits.lowWatermark(), limits.highWatermark());
  }
}
