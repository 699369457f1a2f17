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
    this.ticker = ticker;
    this.nanosPerByte = 1e9 / settings.connections().minReadRate();
    this.maxNanos = settings.requests().bodyTimeout().toNanos();
    this.remainingNanos = maxNanos;
  }

  /** Adds the transfer time of a chunk. A large chunk may exceed the maximum allowance once. */
  public void add(int bytes) {
    long added = (long) (bytes * nanosPerByte);
    remainingNanos = Math.max(Math.min(remainingNanos + added, maxNanos), added);
  }

  /** Starts waiting for the client, and returns the maximum time to wait. */
  public Duration startWaiting() {
    waitStartedNanos = ticker.nowNanos();
    return Duration.ofNanos(Math.max(1, remainingNanos));
  }

  public void stopWaiting() {
    remainingNanos -= ticker.nowNanos() - waitStartedNanos;
  }
}
