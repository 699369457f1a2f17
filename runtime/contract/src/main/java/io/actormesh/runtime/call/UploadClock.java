package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * The progress of a request stream, which separates the caller's pace from the service's latency.
 * One thread at a time records the progress, and any thread may read it.
 *
 * <p>Load balancing and outlier ejection measure an upload's latency from its last element, and
 * ignore the failures that its caller has caused. Once the service reads the stream, neither load
 * balancing nor load shedding counts the call as in flight. Fixed limits still count it, and the
 * metrics show its whole duration.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class UploadClock {

  private final Ticker ticker;
  private final UploadTimeout timeout;
  private volatile long progressNanos;
  private volatile boolean started;
  private volatile boolean waiting;

  public UploadClock(Ticker ticker, UploadTimeout timeout) {
    this.ticker = ticker;
    this.timeout = timeout;
  }

  /** Records that the reader has requested an element. Returns whether it is the first request. */
  public boolean onDemand() {
    progressNanos = ticker.nowNanos();
    waiting = true;
    if (started) {
      return false;
    }
    started = true;
    return true;
  }

  /** Records that an element has arrived or that the stream has ended. */
  public void onWaitEnded() {
    if (waiting) {
      progressNanos = ticker.nowNanos();
      waiting = false;
    }
  }

  /** Returns whether the reader is waiting for the caller's next element. */
  public boolean isWaiting() {
    return waiting;
  }

  /** Returns the part of the time since the start of a call that follows its last progress. */
  public long serviceNanos(long startNanos, long nowNanos) {
    if (waiting) {
      return 0;
    }
    long totalNanos = nowNanos - startNanos;
    return started ? Math.max(0, Math.min(totalNanos, nowNanos - progressNanos)) : totalNanos;
  }

  /** Returns the current deadline of a call with the given original deadline. */
  public long deadlineNanos(long originalNanos) {
    if (!started) {
      return originalNanos;
    }
    long restartNanos = waiting && timeout.paced() ? ticker.nowNanos() : progressNanos;
    long extensionNanos = restartNanos + timeout.timeoutNanos() - originalNanos;
    return originalNanos + Math.max(0, Math.min(extensionNanos, timeout.maxExtensionNanos()));
  }

  long maxExtensionNanos() {
    return timeout.maxExtensionNanos();
  }
}
