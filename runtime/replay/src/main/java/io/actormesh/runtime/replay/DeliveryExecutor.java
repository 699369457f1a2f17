package io.actormesh.runtime.replay;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The threads and the memory of one attempt to deliver an event. Both are limited per group; see
 * {@link RetryState#group}. An attempt that is refused counts as unstarted. Thread-safe.
 */
public interface DeliveryExecutor extends Executor {

  /**
   * Reserves memory until the attempt ends. Only the first call has an effect.
   *
   * @param bytes the size of the data that the attempt will load
   * @return a stage that completes when the memory is available, or fails if the attempt is refused
   */
  CompletionStage<?> reserve(String group, long bytes);

  /**
   * Admits the attempt directly before it runs the application's code.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the attempt has timed out, if an
   *     earlier one still blocks its thread, if the group has reached a limit, or if the event must
   *     wait for a turn of its lane
   */
  void admit(String group);

  /**
   * Sets the task that runs if the attempt times out, before the next attempt can start. It must
   * not block or throw.
   */
  default void onTimeout(Runnable task) {}
}
