package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.call.Ticker;
import java.util.function.LongConsumer;

/**
 * The timer that detects a client that has stopped reading a streamed response. It is armed by a
 * write and is not canceled when the client reads, so one scheduled task serves many writes. Not
 * thread-safe.
 */
public final class StallTimer {

  private final ReadDeadline deadline;
  private final Ticker ticker;
  private final LongConsumer scheduler;
  private long lastWriteNanos;
  private long expiryNanos;
  private long armedUntilNanos;
  private boolean armed;

  /**
   * Creates a timer that is not armed.
   *
   * @param scheduler arranges a call of {@link #hasStalled} after at most the given number of
   *     nanoseconds, which replaces any pending call
   */
  public StallTimer(ReadDeadline deadline, Ticker ticker, LongConsumer scheduler) {
    this.deadline = deadline;
    this.ticker = ticker;
    this.scheduler = scheduler;
    this.lastWriteNanos = ticker.nowNanos();
    this.expiryNanos = lastWriteNanos + deadline.remainingNanos(lastWriteNanos);
  }

  /** Records a write that the client must accept before the {@link ReadDeadline}. */
  public void onWrite(long bytes) {
    recordWrite(bytes, 0);
  }

  /**
   * Records a write of any size. The client has at least the time to read it at the minimum rate,
   * even if that exceeds the credit that fast reading earns.
   */
  public void onUnboundedWrite(long bytes) {
    recordWrite(bytes, deadline.transferNanos(bytes));
  }

  /** Records that the client has accepted the last write; see {@link ReadDeadline#onAccepted}. */
  public void onAccepted() {
    deadline.onAccepted(ticker.nowNanos());
  }

  public long nanosSinceWrite() {
    return ticker.nowNanos() - lastWriteNanos;
  }

  /**
   * Returns whether the client has stalled, and arms the timer again if it still has time. The call
   * may come earlier than scheduled.
   *
   * @param blocked whether the client has yet to accept the last write
   */
  public boolean hasStalled(boolean blocked) {
    armed = false;
    if (!blocked) {
      return false;
    }
    long nowNanos = ticker.nowNanos();
    if (expiryNanos - nowNanos <= 0) {
      return true;
    }
    arm(nowNanos);
    return false;
  }

  private void recordWrite(long bytes, long minWaitNanos) {
    lastWriteNanos = ticker.nowNanos();
    deadline.onWrite(bytes, lastWriteNanos);
    expiryNanos = lastWriteNanos + Math.max(deadline.remainingNanos(lastWriteNanos), minWaitNanos);
    // The expiry moves closer only after an unbounded write.
    if (!armed || expiryNanos - armedUntilNanos < 0) {
      arm(lastWriteNanos);
    }
  }

  private void arm(long nowNanos) {
    armed = true;
    armedUntilNanos = expiryNanos;
    scheduler.accept(Math.max(1, expiryNanos - nowNanos));
  }
}
