package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.RetryRecorder;
import java.time.Duration;
import java.time.Instant;

/**
 * The knowledge of one attempt about the earlier attempts of its task. The consumer stores it with
 * each failure. Thread-safe.
 */
public final class StepAttempt {

  private static final int MAX_QUOTED_LENGTH = 300;

  /** A failure whose text is stored as it is. */
  private static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Failure(String message, Throwable cause) {
      super(message, cause, false, false);
    }

    @Override
    @SuppressWarnings(
        "OverrideThrowableToString") // The class of a wrapper is of no use to an operator.
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  private final DeliveryAttempt delivery;
  private final RetryRecorder retry;
  private final EarlierAttempts earlier;
  private final String lastError;
  private volatile boolean started;
  private volatile Instant notBefore;

  /** The failure of an attempt that has only repeated the last error. */
  private static final class Paused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Paused() {
      super("The partner's Retry-After has not elapsed", null, false, false);
    }
  }

  /**
   * Creates the knowledge for a delivery.
   *
   * @param sameProcess whether this process has stored the event, so that no crash has hidden an
   *     attempt
   */
  public StepAttempt(RetryRecorder retry, boolean sameProcess) {
    this.retry = retry;
    this.delivery = retry.attempt();
    lastError = delivery.lastError();
    started = delivery.retry().started();
    notBefore = delivery.forced() ? Instant.EPOCH : delivery.retry().notBefore();
    earlier =
        started
            ? EarlierAttempts.STARTED
            : sameProcess ? EarlierAttempts.NONE : EarlierAttempts.UNRECORDED;
  }

  public EarlierAttempts earlier() {
    return earlier;
  }

  /** Returns whether the action has certainly not been called before. */
  public boolean isFirst() {
    return earlier == EarlierAttempts.NONE && delivery.failures() == 0;
  }

  /** Records that this attempt may have taken effect. */
  public void onStarted() {
    started = true;
  }

  public void pauseUntil(Instant time) {
    notBefore = time;
  }

  /** Returns the time for which the action must not run yet, or zero. */
  public Duration pauseAt(Instant now) {
    if (!now.isBefore(notBefore)) {
      notBefore = Instant.EPOCH;
      return Duration.ZERO;
    }
    return Duration.between(now, notBefore);
  }

  public RuntimeException stillPaused() {
    return new Paused();
  }

  /** Returns a sentence with the previous attempt's error, or an empty string. */
  public String lastFailure() {
    return lastError.isEmpty()
        ? ""
        : ". " + lastError.substring(0, Math.min(lastError.length(), MAX_QUOTED_LENGTH));
  }

  /** Returns the exception that parks the instance. */
  public RuntimeException failure(String task, Throwable cause) {
    if (!started) {
      retry.markUnstarted();
    }
    retry.setNotBefore(notBefore);
    String advice =
        earlier == EarlierAttempts.STARTED && StepResults.isInDoubt(cause, earlier)
            ? " Look up the outcome at the target, and pass it to 'meshctl workflows resolve'."
            : "";
    return new Failure(
        (cause instanceof Paused
            ? lastError
            : "The " + task + " has failed: " + StepResults.describe(cause) + advice),
        cause);
  }
}
