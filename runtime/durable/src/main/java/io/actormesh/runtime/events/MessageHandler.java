package io.actormesh.runtime.events;

import io.actormesh.runtime.client.ServiceClient;
import java.util.concurrent.CompletionStage;

/**
 * Passes the messages of a {@link Subscription} to the subscribing service.
 *
 * @param <T> the message type of the topic
 * @param <C> the protocol of the subscribing service
 */
@FunctionalInterface
public interface MessageHandler<T, C> {

  /**
   * Calls the subscribing service, and returns a stage that completes when the service has handled
   * the message. If this method throws, or the stage fails, completes with an error {@code
   * StatusReply} or takes more than 30 seconds, the message is delivered again after a backoff. To
   * ignore a message, return a completed stage.
   *
   * <p>The method runs in an actor on a node that hosts the service. If it blocks, it delays the
   * other messages of that actor, as in any stateless service. Use {@code ask} or {@code
   * askWithStatus}, because {@code tell} completes before the service has processed the message.
   *
   * @param message the message. Its key is the ordering key, or a generated key that starts with
   *     {@code #}
   * @param service the client of the subscribing service. Its calls to deduplicated operations have
   *     an idempotency key that is the same for every delivery of the message
   */
  CompletionStage<?> handle(Event<T> message, ServiceClient<C> service);
}
