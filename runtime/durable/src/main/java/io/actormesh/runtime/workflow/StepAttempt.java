package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.EarlierAttempts;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

  /** The mark that may follow, with the time in epoch milliseconds that a partner has asked for. */
  private static final Pattern MARKS =
      Pattern.compile("(\\[unstarted/1] )?(?:\\[not-before/1 (\\d{1,18})] )?");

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
  public StepAttempt(DeliveryAttempt delivery, boolean sameProcess) {
    this.delivery = delivery;
    Matcher marks = MARKS.matcher(delivery.lastError());
    lastError = marks.lookingAt() ? delivery.lastError().substring(marks.end()) : "";
    started = delivery.failures() != 0 && marks.group(1) == null;
    notBefore =
        marks.group(2) == null || delivery.forced()
            ? Instant.EPOCH
            : Instant.ofEpochMilli(Long.parseLong(marks.group(2)));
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
    String marks =
        (started ? "" : UNSTARTED)
            + (notBefore.equals(Instant.EPOCH)
                ? ""
                : "[not-before/1 " + notBefore.toEpochMilli() + "] ");
    String advice =
        earlier == EarlierAttempts.STARTED && StepResults.isInDoubt(cause, earlier)
            ? " Look up the outcome at the target, and pass it to 'meshctl workflows resolve'."
            : "";
    return new Failure(
        marks
            + (cause instanceof Paused
                ? lastError
                : "The " + task + " has failed: " + StepResults.describe(cause) + advice),
        cause);
  }
}
