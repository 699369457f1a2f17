package io.actormesh.throttle.queue;

import org.jetbrains.annotations.ApiStatus;

/**
 * Decides whether a backlog is a peak that may wait, or an overload that must be shed. A backlog
 * starts when a request has queued for 10 ms. It is a peak unless a limit was already in effect,
 * and until its oldest request has used 7/8 of the timeout or the queue lacks room. It then remains
 * an overload until no backlog has occurred for one second. Not thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PeakTolerance {

  private static final long MIN_BACKLOG_NANOS = 10_000_000;

  /** Shedding empties the queue repeatedly, and a peak in between would discard the limits. */
  private static final long CALM_NANOS = 1_000_000_000;

  private enum State {
    NO_BACKLOG,
    PEAK,
    OVERLOAD
  }

  private State state = State.NO_BACKLOG;
  private long backlogNanos;

  /** Returns whether the adaptive limits must not reject requests. */
  public boolean isPeak() {
    return state == State.PEAK;
  }

  /**
   * Updates the decision, and returns whether a peak has just drained. The limits that the peak has
   * activated must then be discarded.
   *
   * @param ageNanos the time for which the oldest request has queued, or 0 if there is none
   * @param timeoutNanos the longest timeout of the queued requests
   * @param hasRoom whether the queue can take more requests, and these wait only for a worker
   * @param limited whether an adaptive limit applies to the oldest request
   */
  public boolean onSample(
      long ageNanos, long timeoutNanos, boolean hasRoom, boolean limited, long nowNanos) {
    boolean wasPeak = isPeak();
    boolean calm = nowNanos - backlogNanos >= CALM_NANOS;
    if ((state == State.OVERLOAD && calm) || (wasPeak && ageNanos < MIN_BACKLOG_NANOS)) {
      state = State.NO_BACKLOG;
    }
    if (ageNanos < MIN_BACKLOG_NANOS) {
      return wasPeak;
    }
    backlogNanos = nowNanos;
    boolean fits = hasRoom && ageNanos < timeoutNanos - timeoutNanos / 8;
    boolean starts = state == State.NO_BACKLOG && !limited;
    state = fits && (wasPeak || starts) ? State.PEAK : State.OVERLOAD;
    return false;
  }
}
