package io.actormesh.runtime.node;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link DurableEntity#apply}. Immutable.
 *
 * @param <E> the type of the events
 * @param <S> the type of the state
 */
public final class EntityResult<E, S> {

  private final List<E> events;
  private final S state;
  private final @Nullable Object reply;

  EntityResult(List<E> events, S state, @Nullable Object reply) {
    this.events = events;
    this.state = state;
    this.reply = reply;
  }

  /** Returns the events that the command would store. */
  public List<E> events() {
    return events;
  }

  /** Returns the state after the events. */
  public S state() {
    return state;
  }

  /** Returns the message for the reply reference, or empty if the command is one-way. */
  public Optional<Object> reply() {
    return Optional.ofNullable(reply);
  }

  @Override
  public String toString() {
    return "EntityResult[events=" + events + ", state=" + state + ", reply=" + reply + "]";
  }
}
