package io.actormesh.runtime.client;

import io.actormesh.router.EndpointSet;
import io.actormesh.runtime.client.WaitingCalls.Waiter;

/**
 * A strategy that decides whether, and for how long, a call waits when no endpoint is available.
 */
interface EndpointWaitRule {

  /** The reason why a waiting call fails before an endpoint becomes available. */
  enum FailureReason {
    DEADLINE,
    QUEUE_FULL,
    UNAVAILABLE
  }

  /**
   * Returns whether a call that found no endpoint should wait, because an endpoint may become
   * available soon.
   */
  boolean shouldWait(Call<?> call, EndpointSet endpoints);

  /** Returns the maximum number of waiting calls. */
  int maxWaitingCalls();

  /** Returns whether the setting behind {@link #maxWaitingCalls} is {@code auto}. */
  default boolean hasAutoLimit() {
    return false;
  }

  /** Updates this rule with the current state of the endpoints. Must not be called concurrently. */
  default void update(EndpointSet endpoints, long nowNanos) {}

  /** Returns whether an endpoint has become available for the waiting call. */
  boolean canResume(Waiter waiter, EndpointSet endpoints, long nowNanos);

  /** Returns whether the waiting call should fail because further waiting is pointless. */
  default boolean shouldGiveUp(Waiter waiter, EndpointSet endpoints, long nowNanos) {
    return false;
  }

  /**
   * Returns whether all calls should fail immediately instead of waiting. The result changes only
   * in {@link #update}. May be called from any thread.
   */
  default boolean isFailingFast() {
    return false;
  }

  /**
   * Prepares the call for another pick by making previously tried endpoints eligible again, where
   * appropriate.
   */
  void resume(Call<?> call);

  /** Fails a call that found no endpoint, unless it has already completed. */
  void fail(Call<?> call, EndpointSet endpoints, FailureReason reason);
}
