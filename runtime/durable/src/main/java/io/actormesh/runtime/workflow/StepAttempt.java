package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.EarlierAttempts;

/**
 * The knowledge of one attempt about the earlier attempts of its task. The consumer stores the
 * error of each failed attempt, so a mark in that error replaces a further write. Thread-safe.
 */
public final class StepAttempt {

  /**
   * The start of an error, in format 1, if no recorded attempt can have taken effect. Any other
   * error, such as the consumer's timeout, counts as an attempt that has started.
   */
  private static final String UNSTARTED = "[unstarted/1] ";

  private static final int MAX_QUOTED_LENGTH = 300;

  /** A failure whose text is stored as it is. */
  private static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Failure(String message, Throwable cause) {
      super(message, cause, false, false);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // The mark must come first.
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  private final DeliveryAttempt delivery;
  private final EarlierAttempts earlier;
  private volatile boolean started;

  /**
   * Creates the knowledge for a delivery.
   *
   * @param sameProcess whether this process has stored the event, so that no crash has hidden an
   *     attempt
   */
  public StepAttempt(DeliveryAttempt delivery, boolean sameProcess) {
    this.delivery = delivery;
    started = delivery.failures() != 0 && !delivery.lastError().startsWith(UNSTARTED);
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

  /** Returns a sentence with the previous attempt's error, or an empty string. */
  public String lastFailure() {
    String error = delivery.lastError().replace(UNSTARTED, "");
    return error.isEmpty()
        ? ""
        : ". " + error.substring(0, Math.min(error.length(), MAX_QUOTED_LENGTH));
  }

  /** Returns the exception that parks the instance. */
  public RuntimeException failure(String task, Throwable cause) {
    return new Failure((started ? "" : UNSTARTED) + "The " + task + " has failed: " + cause, cause);
  }
}
