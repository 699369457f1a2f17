package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;

/**
 * The point at which a {@linkplain ServiceClient#step(String, StepLimit) step} is abandoned and
 * never starts again. Immutable.
 *
 * @see StepOutcome
 */
public final class StepLimit {
  private final int attempts;
  private final Instant deadline;

  private StepLimit(int attempts, Instant deadline) {
    this.attempts = attempts;
    this.deadline = deadline;
  }

  /**
   * Returns a limit on the calls of a step over all deliveries of its event. Within one call, the
   * mesh retries only if the target has not started it, or deduplicates it.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  public static StepLimit attempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException("attempts: " + attempts + " (expected: > 0)");
    }
    return new StepLimit(attempts, Instant.MAX);
  }

  /**
   * Returns a deadline on the application clock. Derive it from the event's timestamp, or each
   * redelivery will postpone it.
   *
   * <p>The next redelivery notices the deadline, after the consumer's current backoff.
   */
  public static StepLimit until(Instant deadline) {
    return new StepLimit(Integer.MAX_VALUE, requireNonNull(deadline, "deadline"));
  }

  /** Returns a limit that is reached as soon as this limit or the other one is reached. */
  public StepLimit or(StepLimit other) {
    return new StepLimit(
        Math.min(attempts, other.attempts),
        deadline.isBefore(other.deadline) ? deadline : other.deadline);
  }

  boolean isReached(int made, Instant now) {
    return made >= attempts || !now.isBefore(deadline);
  }

  /** Shortens the time of a call that starts now, so that it ends by the deadline. */
  long capNanos(long nanos, Instant now) {
    return now.plusNanos(nanos).isBefore(deadline)
        ? nanos
        : Duration.between(now, deadline).toNanos();
  }
}
