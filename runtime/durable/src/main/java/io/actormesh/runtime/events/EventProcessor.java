package io.actormesh.runtime.events;

import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/**
 * The receiver of a consumer's events. The application's handlers, views and topics are all
 * processors.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface EventProcessor {

  /**
   * Processes consecutive events of one key. The method runs on a thread of the consumer's own pool
   * and may block. The events are acknowledged after the stage has completed normally.
   *
   * <p>Delivery is at least once, and a redelivered batch may begin and end at other events than
   * before. A processor applies events exactly once if it stores the last sequence number together
   * with its result. After a failure, the events are retried one at a time, so that the key is
   * parked at the event that fails.
   */
  CompletionStage<?> process(EventBatch batch);

  /**
   * Processes events like {@link #process}, but omits every step that acknowledges them. The test
   * kit calls this method to simulate a crash before the acknowledgement.
   */
  default CompletionStage<?> processWithoutCommit(EventBatch batch) {
    return process(batch);
  }

  /** Reports at startup that the entities of the source delete events after a snapshot. */
  default void onSourceDeletesEvents() {}
}
