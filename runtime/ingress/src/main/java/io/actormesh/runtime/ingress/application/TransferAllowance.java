package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.time.Duration;

/**
 * The time for which a body stream may still wait for its client. Waiting uses up the allowance,
 * and each transferred byte adds its transfer time at {@code min-read-rate}. A body of any size can
 * therefore be transferred at that rate, but a stalled or slower client times out. Not thread-safe.
 */
final class TransferAllowance {

  private final Ticker ticker;
  private final double nanosPerByte;
  private final long maxNanos;
  private long remainingNanos;
  private long waitStartedNanos;

  private TransferAllowance(
      IngressSettings settings, Ticker ticker, Duration timeout, long maxSavedBytes) {
    this.ticker = ticker;
    this.nanosPerByte = 1e9 / settings.connections().minReadRate();
    this.remainingNanos = timeout.toNanos();
    this.maxNanos = remainingNanos + transferNanos(maxSavedBytes);
  }

  static TransferAllowance forUpload(IngressSettings settings, Ticker ticker) {
    return new TransferAllowance(settings, ticker, settings.requests().bodyTimeout(), 0);
  }

  static TransferAllowance forDownload(IngressSettings settings, Ticker ticker) {
    return new TransferAllowance(
        settings, ticker, settings.connections().idleTimeout(), ReadDeadline.MAX_BUFFERED_BYTES);
  }

  /** Adds the transfer time of a chunk. A large chunk may exceed the maximum allowance once. */
  void add(int bytes) {
    long added = transferNanos(bytes);
    remainingNanos = Math.max(Math.min(remainingNanos + added, maxNanos), added);
  }

  /** Starts waiting for the client, and returns the maximum time to wait. */
  Duration startWaiting() {
    waitStartedNanos = ticker.nowNanos();
    return Duration.ofNanos(Math.max(1, remainingNanos));
  }

  void stopWaiting() {
    remainingNanos -= ticker.nowNanos() - waitStartedNanos;
  }

  private long transferNanos(long bytes) {
    return (long) (bytes * nanosPerByte);
  }
}
