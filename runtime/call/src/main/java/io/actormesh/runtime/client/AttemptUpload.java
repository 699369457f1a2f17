package io.actormesh.runtime.client;

import io.actormesh.router.EndpointLoad;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.UploadClock;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.failure.FailureCode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;

/**
 * The request stream of an attempt, which keeps the caller's pace out of load balancing and outlier
 * detection. Once the endpoint reads the stream, the attempt no longer counts as in flight, and its
 * latency starts at the last element. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class AttemptUpload {

  private final UploadClock clock;
  private final EndpointLoad load;
  private final AtomicBoolean inFlight = new AtomicBoolean(true);
  private volatile boolean producerFailed;

  AttemptUpload(Ticker ticker, EndpointLoad load) {
    this.clock = new UploadClock(ticker, UploadTimeout.FIXED);
    this.load = load;
  }

  /** Records that the endpoint is ready for the next element. */
  public void onDemand() {
    if (clock.onDemand()) {
      endInFlight();
    }
  }

  /** Records that the caller has supplied an element or that the stream has ended. */
  public void onWaitEnded() {
    clock.onWaitEnded();
  }

  void onProducerFailed() {
    producerFailed = true;
  }

  void endInFlight() {
    if (inFlight.getAndSet(false)) {
      load.end();
    }
  }

  long serviceNanos(long startNanos, long nowNanos) {
    return clock.serviceNanos(startNanos, nowNanos);
  }

  /**
   * Returns whether the caller may have caused a failure: its stream failed, or the transfer left
   * the service less than half of the time.
   */
  boolean explains(FailureCode code, long serviceNanos, long availableNanos) {
    boolean timedOut = code == FailureCode.DEADLINE || code == FailureCode.CANCELLED;
    return producerFailed || (timedOut && serviceNanos < availableNanos / 2);
  }
}
