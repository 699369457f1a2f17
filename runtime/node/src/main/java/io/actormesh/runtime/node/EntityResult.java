package io.actormesh.runtime.node;

import io.actormesh.runtime.state.EntityFunctions.Ending;
import java.time.Duration;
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
  private final @Nullable Ending ending;

  EntityResult(List<E> events, S state, @Nullable Object reply, @Nullable Ending ending) {
    this.ending = ending;
    this.events = events;
    this.state = state;
    this.reply = reply;
  }

  /** Returns the events that the command would store. */
  public List<E> events() {
    return events;
  }

  /** Returns the state after the events, and before a {@linkplain #deletes deletion}. */
  public S state() {
    return state;
  }

  /** Returns the message for the reply reference, or empty if the command is one-way. */
  public Optional<Object> reply() {
    return Optional.ofNullable(reply);
  }

  /** Returns whether the command deletes the entity after its events. */
  public boolean deletes() {
    return ending instanceof Ending.Deletion;
  }

  /** Returns the delay of the expiry that the command schedules, if any. */
  public Optional<Duration> expiresAfter() {
    return ending instanceof Ending.Expiry expiry ? Optional.of(expiry.delay()) : Optional.empty();
  }

  /** Returns the event of the expiry that the command schedules, if any. */
  @SuppressWarnings("unchecked") // EntityDecision accepts only an event of this type.
  public Optional<E> expiryEvent() {
    return ending instanceof Ending.Expiry expiry
        ? Optional.of((E) expiry.event())
        : Optional.empty();
  }

  @Override
  public String toString() {
    return "EntityResult[events=" + events + ", state=" + state + ", reply=" + reply + "]";
  }
}
