package io.actormesh.runtime.failure;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * The failure with which a workflow's action sets the time until its next attempt. If the step has
 * a retry schedule, it uses up one retry and replaces that retry's delay. Like any exception that
 * is not a rejection, it leaves open whether the attempt has taken effect.
 */
public final class RetryLater extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final Duration MAX_DELAY = Duration.ofDays(36_500);

  private final Duration delay;

  /** Creates a request for a delay, with a default message. */
  public RetryLater(Duration delay) {
    this(delay, "The action has requested a later attempt");
  }

  /**
   * Creates a request for a delay.
   *
   * @param delay the time until the next attempt. It often comes from a response, so a value
   *     outside the range from zero to 36,500 days is replaced with the nearer bound
   * @param message the error that the instance's status shows
   */
  public RetryLater(Duration delay, String message) {
    super(requireNonNull(message, "message"), null, false, false);
    Duration time = requireNonNull(delay, "delay").isNegative() ? Duration.ZERO : delay;
    this.delay = time.compareTo(MAX_DELAY) < 0 ? time : MAX_DELAY;
  }

  /** Returns the time until the next attempt. */
  public Duration delay() {
    return delay;
  }
}
