package io.actormesh.runtime.client;

import org.jetbrains.annotations.ApiStatus;

/**
 * A layer of the client stack through which calls pass. Layers are created once per node. Per-call
 * state is stored in the {@link Call}.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface CallLayer {

  /**
   * Handles a call by either forwarding it with {@code next.forward(call)} or failing it with
   * {@code call.fail}. Runs on the caller's thread. A retry enters the inner layers on the thread
   * that observed the failure. Must not block.
   */
  void enter(Call<?> call, NextLayer next);

  /**
   * Invoked when a call that this layer has forwarded completes. Inner layers are notified before
   * outer layers.
   */
  default void leave(Call<?> call) {}

  /**
   * Invoked when an attempt fails for a call that this layer has forwarded.
   *
   * @return true if this layer has handled the failure by starting or scheduling another attempt,
   *     or by completing the call
   */
  default boolean attemptFailed(Call<?> call, CallAttempt<?> attempt, AttemptFailure failure) {
    return false;
  }

  /** Invoked when no untried endpoint remains. Returns whether this layer will retry the call. */
  default boolean endpointsExhausted(Call<?> call) {
    return false;
  }

  /** Fails any calls that are waiting in this layer. Invoked when the node stops. */
  default void close() {}

  /**
   * The entry point of the next inner layer.
   *
   * @hidden
   */
  @FunctionalInterface
  interface NextLayer {
    void forward(Call<?> call);
  }
}
