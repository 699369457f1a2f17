package io.actormesh.runtime.reminder;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Schedules durable reminders for the entities of a keyed service. A reminder is a message that is
 * delivered at a given time, periodically or by the calendar, even if the entity was passivated,
 * its node crashed, or the whole mesh was stopped in the meantime. Reminders that became due during
 * an outage are delivered as soon as the service runs again.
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
 * <p>If the database's clock is set back, periodic reminders and retries are rescheduled within 10
 * seconds, or within 10 minutes if there are 10,000 or more reminders. A one-time reminder keeps
 * its due time. A calendar reminder keeps it after a setback of up to 1 hour, so that no occurrence
 * is repeated, and is rescheduled after a larger one.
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
   * Schedules a message to be delivered each day at a local time, with the rules of {@link #cron}.
   *
   * @param <R> the reply type, as for {@link #at}
   */
  default <R> CompletionStage<Done> daily(
      String name, LocalTime time, ZoneId zone, Function<ActorRef<R>, ? extends C> message) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement daily");
  }

  /**
   * Schedules a message to be delivered at the local times that match a cron expression. Deliveries
   * that are missed while the mesh is down are coalesced into one. If the reminder already exists
   * with the same expression and zone, only its message is replaced, so repeating this call neither
   * skips nor repeats an occurrence.
   *
   * <p>The times that a daylight saving change skips are delivered once, at the end of the gap. A
   * time that it repeats is delivered only the first time, unless the hour field matches every
   * hour.
   *
   * <p>These rules apply to a shift of any length. Skipped times and a match at the end of the gap
   * are one delivery. A reminder whose expression or zone is replaced is next due at the first
   * match after now. The idempotency key of an occurrence contains the schedule in place of the
   * message.
   *
   * <p>A field is {@code *} or a list of values, ranges and steps, as in {@code 0,30}, {@code
   * MON-FRI} and <code>*&#47;15</code>. A month is 1 to 12 or {@code JAN} to {@code DEC}. A day of
   * the week is 0 to 7 or {@code SUN} to {@code SAT}, where 0 and 7 are Sunday. Seconds, {@code ?},
   * {@code L} and {@code @daily} are not supported.
   *
   * @param expression the five fields of crontab, as in {@code 0 9 * * MON-FRI}: minute, hour, day
   *     of month, month and day of week. If both day fields are restricted, a day must match either
   * @param <R> the reply type, as for {@link #at}
   * @throws IllegalArgumentException if the expression is invalid, never matches, or has more than
   *     100 characters
   */
  default <R> CompletionStage<Done> cron(
      String name, String expression, ZoneId zone, Function<ActorRef<R>, ? extends C> message) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement cron");
  }

  /**
   * Cancels a reminder if it exists. A delivery that is already in flight may still arrive.
   *
   * @param key the key of the entity that owns the reminder
   */
  CompletionStage<Done> cancel(String key, String name);
}
