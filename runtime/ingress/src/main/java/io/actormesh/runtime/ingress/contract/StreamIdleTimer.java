package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import java.time.Duration;

/**
 * Tracks the time since a stream's last write, to decide when a heartbeat is due and when the
 * client has stalled. Not thread-safe.
 */
final class StreamIdleTimer {

  private final long heartbeatNanos;
  private final long writeTimeoutNanos;
  private final ReadDeadline deadline;
  private long lastWriteNanos;

  StreamIdleTimer(StreamSettings settings, Duration heartbeat, long nowNanos) {
    this.deadline = settings.newReadDeadline(nowNanos);
    this.heartbeatNanos = heartbeat.toNanos();
    this.writeTimeoutNanos = settings.writeTimeout().toNanos();
  }

  void recordWrite(int bytes, long nowNanos) {
    deadline.onWrite(bytes, nowNanos);
    lastWriteNanos = nowNanos;
  }

  /** Returns whether a heartbeat is due. */
  boolean isHeartbeatDue(long nowNanos) {
    return nowNanos - lastWriteNanos >= heartbeatNanos;
  }

  /**
   * Returns whether the {@link ReadDeadline} has passed. If so, and the written data is still
   * unread, the client is considered stalled.
   */
  boolean isStalled(long nowNanos) {
    return deadline.remainingNanos(nowNanos) <= 0;
  }

  /** Returns the delay until the next check, which is at least 1 ms. */
  Duration nextCheckDelay(long nowNanos) {
    long elapsed = nowNanos - lastWriteNanos;
    long untilHeartbeat = heartbeatNanos - elapsed;
    long untilTimeout = deadline.remainingNanos(nowNanos);
    long next =
        Math.min(
            untilHeartbeat > 0 ? untilHeartbeat : heartbeatNanos,
            untilTimeout > 0 ? untilTimeout : writeTimeoutNanos);
    return Duration.ofNanos(Math.max(next, 1_000_000));
  }
}
