package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;

/**
 * The time for which an upload may still wait for its client. Waiting uses up the allowance, and
 * each received byte adds its transfer time at {@code min-read-rate}. A body of any size can
 * therefore be sent at that rate, but a stalled or slower client times out. Not thread-safe.
 */
public final class TransferAllowance {

  private final Ticker ticker;
  private final double nanosPerByte;
  private final long maxNanos;
  private long remainingNanos;
  private long waitStartedNanos;

  public TransferAllowance(IngressSettings settings, Ticker ticker) {
    this(settings, Duration.ZERO, ticker);
  }

  /** Creates an allowance whose maximum is the longer of {@code body-timeout} and a deadline. */
  TransferAllowance(IngressSettings settings, Duration deadline, Ticker ticker) {
    this.ticker = ticker;
    this.nanosPerByte = 1e9 / settings.connections().minReadRate();
    this.maxNanos = Math.max(settings.requests().bodyTimeout().toNanos(), deadline.toNanos());
    this.remainingNanos = maxNanos;
  }

  /** Adds the transfer time of a chunk. A large chunk may exceed the maximum allowance once. */
  public void add(int bytes) {
    long added = (long) (bytes * nanosPerByte);
    remainingNanos = Math.max(Math.min(remainingNanos + added, maxNanos), added);
  }

  /** Restores the maximum allowance. */
  void reset() {
    remainingNanos = Math.max(remainingNanos, maxNanos);
  }

  /** Returns the longest pause that a client can make. */
  Duration maxPause() {
    return Duration.ofNanos(maxNanos);
  }

  /** Returns the rest of the current wait, which is not positive if the client is too slow. */
  public long remainingWaitNanos() {
    return remainingNanos - (ticker.nowNanos() - waitStartedNanos);
  }

  /** Starts waiting for the client, and returns the maximum time to wait. */
  public Duration startWaiting() {
    waitStartedNanos = ticker.nowNanos();
    return Duration.ofNanos(Math.max(1, remainingNanos));
  }

  /** Records a chunk of a body that is read without backpressure, and continues to wait. */
  public void onChunk(int bytes) {
    stopWaiting();
    add(bytes);
    waitStartedNanos = ticker.nowNanos();
  }

  public void stopWaiting() {
    remainingNanos -= ticker.nowNanos() - waitStartedNanos;
  }
}
