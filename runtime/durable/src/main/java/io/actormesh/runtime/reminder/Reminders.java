package io.actormesh.runtime.reminder;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Schedules durable reminders for the entities of a keyed service. A reminder is a message that is
 * delivered at a given time or periodically, even if the entity was passivated, its node crashed,
 * or the whole mesh was stopped in the meantime. Reminders that became due during an outage are
 * delivered as soon as the service runs again.
 *
 * <p>A reminder is a request of the service's contract, and is delivered at least once. Until the
 * entity replies, delivery is retried with a backoff that grows from 1 second to 1 hour. All
 * deliveries with the same name, due time and message have the same idempotency key, so they change
 * a {@code DurableEntity} once. Any other entity needs a deduplicated or idempotent operation, and
 * should reply only after its work is done or persisted.
 *
 * <p>Each method returns a stage that completes when the change is stored. A time in the past is
 * due immediately, and a periodic reminder is first due after one interval. A reminder uses no
 * memory until it is due.
 *
 * <p>Reminders are due by the database's clock, and not by the clock of any node. Compute their
 * times from {@code ServiceClients.clock()}, so that a test can advance them.
 *
 * <p>Operations on the reminders of one key take effect in the order in which they are called on a
 * node, so there is no need to wait for one operation before starting the next. Thread-safe.
 *
 * @param <C> the service's protocol
 */
public interface Reminders<C> {

  /**
   * Returns a view that schedules reminders for the entity with the given key. A service that is
   * hosted with {@code Placement.keyed()} requires it, because its messages do not contain the key.
   * If the service has a key field, each message must contain the same key.
   */
  default Reminders<C> forKey(String key) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement forKey");
  }

  /**
   * Schedules a message to be delivered once.
   *
   * @param name identifies the reminder within its entity; an existing reminder with the same name
   *     is replaced
   * @param time the delivery time, on the database's clock. Delivery may be up to a second late,
   *     and is immediate if the time is in the past
   * @param message creates the message, such as {@code replyTo -> new Expire(cartId, replyTo)}; the
   *     key in the message, or the key of {@link #forKey}, selects the entity
   * @param <R> the reply type, which must be given explicitly: {@code reminders.<Done>at(...)}
   * @return a stage that completes when the reminder has been stored
   */
  <R> CompletionStage<Done> at(
      String name, Instant time, Function<ActorRef<R>, ? extends C> message);

  /**
   * Schedules a message to be delivered periodically, starting after one interval. Deliveries that
   * are missed while the mesh is down are coalesced into one.
   *
   * @param interval the time between deliveries; at least 1 second
   * @param <R> the reply type, as for {@link #at}
   */
  <R> CompletionStage<Done> every(
      String name, Duration interval, Function<ActorRef<R>, ? extends C> message);

  /**
   * Cancels a reminder if it exists. A delivery that is already in flight may still arrive.
   *
   * @param key the key of the entity that owns the reminder
   */
  CompletionStage<Done> cancel(String key, String name);
}
