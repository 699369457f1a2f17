package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;

/**
 * A load balancing algorithm, which creates a {@link Picker} for a set of endpoints. A new picker
 * is created whenever the set changes, while the balancer's own state is preserved.
 */
@FunctionalInterface
public interface Balancer {

  /** Creates a picker for a non-empty set of endpoints. */
  Picker newPicker(CandidateEndpoints candidates);

  /**
   * Returns a human-readable description of {@link Picker#score}, or an empty string if the
   * balancer does not score endpoints.
   */
  default String scoreDescription() {
    return "";
  }

  /**
   * Returns whether the balancer routes by key, in which case the choice of endpoint must not be
   * randomized.
   */
  default boolean isKeyBased() {
    return false;
  }

  /**
   * Records the result of an attempt, for balancers that use feedback. May be called concurrently.
   *
   * @param latencyNanos the duration of the attempt
   * @param retryAfterNanos the retry-after delay requested by the endpoint, or 0
   */
  default void onAttemptCompleted(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {}
}
