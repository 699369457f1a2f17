package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.RetryLater;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the time of a task's next attempt. They have no side effects.
 *
 * @param delays the delays of the step's retries, or null if the task has no schedule
 * @param used the value of {@link FailedAttempts#scheduled} before this attempt
 */
public record RetrySchedule(@Nullable List<Duration> delays, int used) {

  /** The maximum number of retries that a task stores as moves, which bounds the journal. */
  public static final int MAX_RETRIES = 1_000;

  /** The longest delay that the consumer's backoff covers without another delivery. */
  static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  /** Keeps an action that always asks for an immediate retry from spinning. */
  private static final Duration MIN_REQUESTED_DELAY = Duration.ofMillis(100);

  /**
   * Returns whether a failure is stored as a move. Otherwise, the consumer's backoff applies.
   *
   * @param minimum the delay that a call's target has requested, or zero
   */
  boolean stores(Throwable failure, Duration minimum) {
    return delays != null
        || (used < MAX_RETRIES
            && (failure instanceof RetryLater || minimum.compareTo(MAX_PAUSE) > 0));
  }

  /** Returns the delay after a failure, or empty if no retry is left. */
  Optional<Duration> delayAfter(Throwable failure, Duration minimum) {
    if (delays != null && used >= delays.size()) {
      return Optional.empty();
    }
    Duration scheduled = delays == null ? Duration.ZERO : delays.get(used);
    return Optional.of(
        failure instanceof RetryLater ? requested(failure, minimum) : max(scheduled, minimum));
  }

  /** Returns the delay that the action or else a call's target has requested, or zero. */
  static Duration requested(Throwable failure, Duration minimum) {
    return failure instanceof RetryLater after ? max(after.delay(), MIN_REQUESTED_DELAY) : minimum;
  }

  private static Duration max(Duration first, Duration second) {
    return first.compareTo(second) < 0 ? second : first;
  }
}
