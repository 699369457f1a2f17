package io.actormesh.runtime.node;

import io.actormesh.runtime.events.Event;
import java.util.concurrent.CompletionStage;

/**
 * The handler of an event consumer; see {@link MeshNodeBuilder#consume}. It is called concurrently
 * for different keys, so it must be thread-safe.
 *
 * @param <E> the event type
 */
@FunctionalInterface
public interface EventHandler<E> {

  /**
   * Handles an event. The next event of the same key is delivered after the returned stage has
   * completed normally. If this method throws, or the stage fails or exceeds the consumer's
   * timeout, the event is delivered again after a backoff.
   *
   * <p>The method runs on a thread of the consumer's own pool, so it may block.
   *
   * @param clients the clients for this event, which may also be used in callbacks. Their calls
   *     have the source service as the caller, low priority, and an idempotency key that is the
   *     same for every delivery of the event
   */
  CompletionStage<?> handle(Event<E> event, ServiceClients clients) throws Exception;
}
