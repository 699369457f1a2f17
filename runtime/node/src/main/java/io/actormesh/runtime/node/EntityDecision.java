package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Function;

/**
 * The events and the reply that a function of a {@link DurableEntity} has decided on. The reply is
 * sent after the events have committed. Immutable.
 *
 * @param <E> the type of the events
 * @param <S> the type of the state
 * @param <R> the type of the reply
 */
public final class EntityDecision<E, S, R> {

  final List<E> events;
  final Function<? super S, ? extends R> reply;

  private EntityDecision(List<E> events, Function<? super S, ? extends R> reply) {
    this.events = events;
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
}
