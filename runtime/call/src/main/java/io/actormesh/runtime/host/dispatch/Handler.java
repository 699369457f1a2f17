package io.actormesh.runtime.host.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * An actor of a service, as the {@link HandlerWatchdog} sees it. The watchdog invokes these methods
 * on its own thread while the actor is running, so they must not read the actor's mutable state.
 */
public interface Handler {
  String service();

  /** Returns the key of an entity, or null for any other actor. */
  @Nullable String key();

  /** Returns whether this is an entity or a singleton, of which no second actor may ever run. */
  boolean isExclusive();

  /** Returns the operation of a call, or a description of any other subject. */
  String operationOf(Object subject);

  /** Returns how long the actor may take to handle a subject. */
  long timeoutNanosOf(Object subject);

  /** Returns whether a function handles the subject, and its work is useless after the timeout. */
  default boolean isInterruptible(Object subject) {
    return false;
  }

  /** Returns whether the instance rejects its calls, because all its actors are stuck. */
  default boolean rejectsAllCalls() {
    return false;
  }

  /** Runs when a sample first finds the actor handling a subject. */
  default void onSampled(RunningHandler running) {}

  /**
   * Lets the actor's parent terminate although the handler is still running. Invoke it only while
   * the node shuts down and after the parent has been stopped, because a running parent would start
   * a second actor.
   */
  default void abandon() {}
}
