package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.actormesh.runtime.ingress.connection.StallTimer;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * The settings for streaming over HTTP.
 *
 * @param maxOpen the maximum number of open streams, or 0 for {@code auto}; further streams are
 *     rejected with status 503
 * @param heartbeat the idle time after which a stream sends a heartbeat
 * @param retry the reconnection delay that is sent to clients of server-sent events
 * @param maxElement the maximum size in bytes of an element that a client sends
 * @param writeTimeout the maximum time that a client may leave pending data unread
 * @param pingInterval the idle time after which a WebSocket is pinged
 * @param drainTimeout how long streams may continue after the node starts to drain
 * @param minReadRate the rate in bytes per second at which written data extends the write timeout,
 *     or 0 if that timeout is fixed
 */
public record StreamSettings(
    int maxOpen,
    Duration heartbeat,
    Duration retry,
    int maxElement,
    Duration writeTimeout,
    Duration pingInterval,
    Duration drainTimeout,
    long minReadRate) {

  private static final Duration AUTO_WRITE_TIMEOUT = Duration.ofSeconds(30);

  /** Creates settings with a fixed write timeout. */
  public StreamSettings(
      int maxOpen,
      Duration heartbeat,
      Duration retry,
      int maxElement,
      Duration writeTimeout,
      Duration pingInterval,
      Duration drainTimeout) {
    this(maxOpen, heartbeat, retry, maxElement, writeTimeout, pingInterval, drainTimeout, 0);
  }

  public StreamSettings {
    require(maxOpen >= 0, "max-open", maxOpen, ">= 0");
    require(isPositive(heartbeat), "heartbeat", heartbeat, "> 0");
    require(isPositive(retry), "retry", retry, "> 0");
    require(maxElement >= 1 && maxElement <= 1 << 30, "max-element", maxElement, "1 B to 1 GiB");
    require(isPositive(writeTimeout), "write-timeout", writeTimeout, "> 0");
    require(isPositive(pingInterval), "ping-interval", pingInterval, "> 0");
    require(!drainTimeout.isNegative(), "patience", drainTimeout, ">= 0");
  }

  public static StreamSettings of(NodeSettings node) {
    NodeSettings.IngressStream stream = node.ingress().stream();
    boolean auto = stream.writeTimeout().isZero();
    return new StreamSettings(
        stream.maxOpen(),
        stream.heartbeat(),
        stream.retry(),
        stream.maxElement(),
        auto ? AUTO_WRITE_TIMEOUT : stream.writeTimeout(),
        stream.pingInterval(),
        node.drain().streamTimeout(),
        auto ? node.ingress().minReadRate() : 0);
  }

  /** Returns a timer for the write timeout; see {@link StallTimer} for the scheduler. */
  public StallTimer newStallTimer(Ticker ticker, LongConsumer scheduler) {
    return new StallTimer(
        new ReadDeadline(writeTimeout, minReadRate, ticker.nowNanos()), ticker, scheduler);
  }

  /**
   * Returns whether the write timeout is configured. Only then does it apply to gRPC clients, which
   * prove by answering pings that they are alive.
   */
  public boolean hasFixedWriteTimeout() {
    return minReadRate == 0;
  }

  private static boolean isPositive(Duration duration) {
    return !duration.isNegative() && !duration.isZero();
  }

  private static void require(boolean condition, String name, Object value, String expected) {
    if (!condition) {
      throw new IllegalArgumentException(name + ": " + value + " (expected: " + expected + ")");
    }
  }
}
