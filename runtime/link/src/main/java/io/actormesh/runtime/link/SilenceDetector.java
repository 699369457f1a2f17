package io.actormesh.runtime.link;

/**
 * Detects an unresponsive peer. Pauses of the local event loop are not counted as silence, because
 * data that the peer sent during a pause is still unread in the socket. Confined to the event loop.
 */
final class SilenceDetector {

  enum Liveness {
    ALIVE,
    /**
     * The connection has been idle in at least one direction for the ping interval, so a PING is
     * due.
     */
    PING,
    /** Nothing has been received within {@code silentAfter}, so no new calls should be sent. */
    SILENT,
    /** Nothing has been received within {@code stalledAfter}. The peer is paused or has failed. */
    STALLED,
    /** Nothing has been received within {@code deadAfter}, so in-flight calls should be failed. */
    DEAD;

    boolean isSilent() {
      return this != ALIVE && this != PING;
    }
  }

  private final long pingNanos;
  private final long silentNanos;
  private final long stalledNanos;
  private final long deadNanos;
  private boolean dataReceived;
  private long lastReadNanos;
  private long pausedNanosAtLastRead;
  private long lastPingNanos;

  SilenceDetector(LinkTimes times, long nowNanos, long pausedNanos) {
    pingNanos = times.pingInterval().toNanos();
    silentNanos = times.silentAfter().toNanos();
    stalledNanos = times.stalledAfter().toNanos();
    deadNanos = times.deadAfter().toNanos();
    lastReadNanos = nowNanos;
    pausedNanosAtLastRead = pausedNanos;
    lastPingNanos = nowNanos;
  }

  /**
   * Records that data has been received. This only sets a flag; {@link #evaluate} assigns the
   * timestamp.
   */
  void onDataReceived() {
    dataReceived = true;
  }

  /**
   * Evaluates the liveness of the connection.
   *
   * @param pausedNanos the total time for which the event loop has been paused so far
   * @param dataSent whether any data has been sent since the last evaluation
   */
  Liveness evaluate(long nowNanos, long pausedNanos, boolean dataSent) {
    if (dataReceived) {
      dataReceived = false;
      lastReadNanos = nowNanos;
      pausedNanosAtLastRead = pausedNanos;
    }
    long silentForNanos = nowNanos - lastReadNanos - (pausedNanos - pausedNanosAtLastRead);
    if (silentForNanos >= deadNanos) {
      return Liveness.DEAD;
    }
    if (silentForNanos >= stalledNanos) {
      return Liveness.STALLED;
    }
    if (silentForNanos >= silentNanos) {
      return Liveness.SILENT;
    }
    boolean idle = silentForNanos >= pingNanos || !dataSent;
    if (idle && nowNanos - lastPingNanos >= pingNanos) {
      lastPingNanos = nowNanos;
      return Liveness.PING;
    }
    return Liveness.ALIVE;
  }
}
