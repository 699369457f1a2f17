package io.actormesh.runtime.events;

import io.actormesh.runtime.client.StepLimit;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/**
 * Publishes messages to a {@link Topic}. Obtain one from {@code ServiceClients.publisher}.
 * Thread-safe.
 *
 * <p>Publishing is an ordinary call to the topic's service. Its future completes after the database
 * has committed the message, or fails with a {@link io.actormesh.runtime.failure.MeshFailure}. The
 * mesh retries the call after a lost connection without storing the message twice.
 *
 * @param <T> the message type
 */
public interface Publisher<T> {

  /**
   * Publishes a message that subscribers may handle in any order. If its handler fails, at most the
   * messages with identical content, or from the same delivery, wait for it.
   */
  CompletableFuture<Done> publish(T message);

  /**
   * Publishes a message with an ordering key. Each subscriber handles the messages of one key one
   * at a time, in the order in which they were stored. To store two messages in a given order, wait
   * for the first to complete before publishing the second.
   *
   * @param orderingKey 1 to 128 characters, such as a customer ID
   */
  CompletableFuture<Done> publish(String orderingKey, T message);

  /**
   * Returns a publisher whose calls have the given idempotency key, so that the application can
   * safely repeat a call whose outcome is unknown. For one day, repeating the same message with the
   * same key stores nothing. The handler of an event consumer needs no key, because the mesh
   * supplies one.
   *
   * @param key 1 to 255 printable ASCII characters that identify one message
   * @throws IllegalArgumentException if the key is invalid
   */
  Publisher<T> withIdempotencyKey(String key);

  /**
   * Returns a publisher whose message is the named step of a handler, and is stored once per event
   * and ordering key; see {@link io.actormesh.runtime.client.ServiceClient#step}.
   */
  default Publisher<T> step(String name) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement step");
  }

  /**
   * Returns a publisher whose message is a {@linkplain #step(String) step} that is abandoned at a
   * limit.
   */
  default Publisher<T> step(String name, StepLimit limit) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement step");
  }
}
