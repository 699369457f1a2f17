package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.EntityFunctions.Ending;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The events and the reply that a function of a {@link DurableEntity} has decided on. The reply is
 * sent after the events have committed. Immutable.
 *
 * @param <E> the type of the events
 * @param <S> the type of the state
 * @param <R> the type of the reply
 */
public final class EntityDecision<E, S, R> {

  private static final Duration MAX_DELAY = Duration.ofDays(36_500);

  final List<E> events;
  final @Nullable Ending ending;
  final Function<? super S, ? extends R> reply;

  private EntityDecision(List<E> events, Function<? super S, ? extends R> reply) {
    this(events, reply, null);
  }

  private EntityDecision(
      List<E> events, Function<? super S, ? extends R> reply, @Nullable Ending ending) {
    this.events = events;
    this.ending = ending;
    this.reply = requireNonNull(reply, "reply");
  }

  /** Returns the decision to reply without storing an event. */
  public static <E, S, R> EntityDecision<E, S, R> reply(R reply) {
    requireNonNull(reply, "reply");
    return new EntityDecision<>(List.of(), state -> reply);
  }

  /**
   * Returns the decision to store one event.
   *
   * @param reply computes the reply from the state after the event
   */
  public static <E, S, R> EntityDecision<E, S, R> persist(E event, Function<S, R> reply) {
    return new EntityDecision<>(List.of(requireNonNull(event, "event")), reply);
  }

  /**
   * Returns the decision to store any number of events atomically.
   *
   * @param reply computes the reply from the state after the events
   */
  public static <E, S, R> EntityDecision<E, S, R> persistAll(
      List<? extends E> events, Function<S, R> reply) {
    return new EntityDecision<>(List.<E>copyOf(events), reply);
  }

  /**
   * Returns a decision that also deletes the entity, atomically with its events. The reply sees the
   * state after those events, and the next command sees the empty state. The entity's events are
   * erased when all consumers have handled them. Until then, that condition is checked repeatedly,
   * at an interval of half the time since the deletion, but at least 1 second and at most 1 day.
   * Sequence numbers continue after a deletion.
   *
   * <p>Pekko's queries by persistence ID return the deletion as an enum constant {@code DELETED},
   * so filter them by the event type. For the same reason, an {@code EventSourcedBehavior} cannot
   * replace functions that have deleted a key. With another journal plugin, with event adapters or
   * in {@code behavior(key)}, a command that deletes or expires fails and stores nothing.
   *
   * @throws IllegalArgumentException if the decision has no event, or already deletes or expires
   */
  public static <E, S, R> EntityDecision<E, S, R> deleteAfter(EntityDecision<E, S, R> decision) {
    return decision.with("deleteAfter", new Ending.Deletion());
  }

  /**
   * Returns a decision that also schedules the entity's expiry, atomically with its events. When
   * the delay has elapsed, the entity stores {@code expired} and is {@linkplain #deleteAfter
   * deleted}. <b>Any later event cancels the expiry</b>, unless its decision schedules a new one.
   * To keep a deadline, store it in the state, and pass the remaining time with every event. A
   * one-way function returns only events, so it can only cancel an expiry.
   *
   * <p>An expiry is as punctual as a reminder, and follows the test clock. Reads and rejected
   * commands do not affect it, and a command that commits first wins, even after the delay. The
   * expiry does not fold its event, but a later replay can, so the fold must accept it.
   *
   * @param delay the time from the commit, at most 36,500 days. A negative one counts as zero
   * @throws IllegalArgumentException if the decision has no event, or already deletes or expires
   */
  public static <E, S, R> EntityDecision<E, S, R> expireAfter(
      EntityDecision<E, S, R> decision, Duration delay, E expired) {
    if (requireNonNull(delay, "delay").compareTo(MAX_DELAY) > 0) {
      throw new IllegalArgumentException(
          "The delay of expireAfter is "
              + delay.toDays()
              + " days (expected: at most "
              + MAX_DELAY.toDays()
              + " days)");
    }
    return decision.with(
        "expireAfter",
        new Ending.Expiry(
            delay.isNegative() ? Duration.ZERO : delay, requireNonNull(expired, "expired")));
  }

  private EntityDecision<E, S, R> with(String method, Ending next) {
    if (events.isEmpty()) {
      throw new IllegalArgumentException(
          method
              + " received a decision without events (expected: at least one). Pass it persist(...)");
    }
    if (ending != null) {
      throw new IllegalArgumentException(
          method
              + " received a decision that already deletes or expires the entity. Use only one of deleteAfter and expireAfter");
    }
    return new EntityDecision<>(events, reply, next);
  }
}
