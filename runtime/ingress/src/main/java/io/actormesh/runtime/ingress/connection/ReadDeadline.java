package io.actormesh.runtime.ingress.connection;

import java.time.Duration;

/**
 * The time by which a client must accept more of a streamed response. Not thread-safe.
 *
 * <p>The buffers between the ingress and a client hold megabytes and are refilled in large steps,
 * so a blocked write does not show that the client has stopped reading. The timeout therefore
 * starts only when a client that reads at the minimum rate would have read all written bytes.
 */
public final class ReadDeadline {

  /**
   * The largest amount of unread data that socket buffers and flow control windows are assumed to
   * hold.
   */
  public static final long MAX_BUFFERED_BYTES = 16 * 1024 * 1024;

  private final long timeoutNanos;
  private final double nanosPerByte;
  private long readByNanos;
  private long lagNanos;

  /**
   * Starts the timeout.
   *
   * @param minReadRate the rate in bytes per second, or 0 to start the timeout at each write
   */
  public ReadDeadline(Duration timeout, long minReadRate, long nowNanos) {
    this.timeoutNanos = timeout.toNanos();
    this.nanosPerByte = minReadRate == 0 ? 0 : 1e9 / minReadRate;
    this.readByNanos = nowNanos;
  }

  public void onWrite(long bytes, long nowNanos) {
    double backlogNanos =
        (double) Math.max(-lagNanos, readByNanos - nowNanos) + (double) transferNanos(bytes);
    readByNanos = nowNanos + (long) Math.min(backlogNanos, MAX_BUFFERED_BYTES * nanosPerByte);
  }

  /**
   * Records that the client has accepted the last write. If it is behind the minimum rate, later
   * writes start with that lag, so that a slow client times out like a stalled one.
   */
  public void onAccepted(long nowNanos) {
    lagNanos = Math.max(0, nowNanos - readByNanos);
  }

  /** Returns the time that a client needs to read the given bytes at the minimum rate. */
  public long transferNanos(long bytes) {
    return (long) ((double) bytes * nanosPerByte);
  }

  /**
   * Returns the time until a blocked write counts as a stall. It is not positive if it already
   * does.
   */
  public long remainingNanos(long nowNanos) {
    return readByNanos + timeoutNanos - nowNanos;
  }
}
