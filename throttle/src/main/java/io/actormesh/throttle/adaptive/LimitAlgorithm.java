package io.actormesh.throttle.adaptive;

import org.jetbrains.annotations.ApiStatus;

/**
 * The algorithms for adaptive concurrency limits.
 *
 * @hidden
 */
@ApiStatus.Internal
public enum LimitAlgorithm {

  /**
   * The {@link QueueDelay} rule, applied only once the backlog is growing ({@link
   * BacklogGatedLimitRule}). Until then, no requests are rejected.
   */
  ADAPTIVE,

  /** No adaptive limit. Only the configured limits apply. */
  FIXED,

  /** The loss-based {@link Aimd} rule. */
  AIMD,

  /** The delay-based {@link Vegas} rule. */
  VEGAS,

  /** The delay-based {@link Gradient2} rule. */
  GRADIENT2;

  /**
   * Creates a new rule for this algorithm.
   *
   * @param underLoad whether the rule replaces another rule while requests are in flight
   */
  LimitRule newRule(boolean underLoad) {
    return switch (this) {
      case ADAPTIVE -> new BacklogGatedLimitRule(new QueueDelay(), underLoad);
      case FIXED -> (limit, window) -> Double.MAX_VALUE;
      case AIMD -> new Aimd();
      case VEGAS -> new Vegas();
      case GRADIENT2 -> new Gradient2();
    };
  }

  /**
   * Returns the initial limit when this algorithm replaces another algorithm.
   *
   * @param window the last window under the previous algorithm
   */
  double initialLimit(Window window) {
    return switch (this) {
      case ADAPTIVE -> window.count() == 0 ? Double.MAX_VALUE : window.mostInFlight();
      case FIXED -> Double.MAX_VALUE;
      // These algorithms change the limit in small steps, so they need a moderate initial limit.
      // The value 20 is the default in Netflix's concurrency-limits library.
      case AIMD, VEGAS, GRADIENT2 -> 20;
    };
  }
}
