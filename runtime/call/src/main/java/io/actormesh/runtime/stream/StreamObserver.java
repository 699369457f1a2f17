package io.actormesh.runtime.stream;

import io.actormesh.runtime.link.StreamFault;
import org.jspecify.annotations.Nullable;

/**
 * Observes one stream for metrics and limits. The methods are called by the thread that runs the
 * stream, at most once each except for {@link #onDemand} and {@link #onElement}. They must be fast
 * and must not throw.
 */
public interface StreamObserver {

  /** Called when the stream is materialized. */
  default void onStarted() {}

  /** Called when the next element is requested. */
  default void onDemand() {}

  /** Called for each element. */
  default void onElement() {}

  /** Called when the application's source fails, before {@link #onTerminated}. */
  default void onProducerFailed(Throwable cause) {}

  /**
   * Called when the stream terminates, even if it was never materialized.
   *
   * @param fault the cause of the failure, {@link StreamFault#CANCELLED} if the consumer canceled
   *     the stream, or null if the stream completed normally
   */
  default void onTerminated(@Nullable StreamFault fault) {}
}
