package io.actormesh.runtime.state;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The functions of an event-sourced entity, without their types.
 *
 * @param idPrefix the text that precedes the key in a persistence ID
 * @param foldVersion the number that invalidates snapshots when it changes
 * @param handlers returns the handler of a command, or null if the entity has none
 * @param foldsInPlace whether the fold has been seen to modify a state
 */
public record EntityFunctions<S>(
    String service,
    String idPrefix,
    Class<S> stateType,
    StateLayouts layouts,
    int foldVersion,
    EmptyStates<S> emptyState,
    BiFunction<S, Object, S> fold,
    Function<Object, @Nullable Handler<S>> handlers,
    AtomicBoolean foldsInPlace) {

  /** Returns the state before the first stored event. Any failure is a runtime exception. */
  public S startReplay(String key) {
    try {
      return emptyState.apply(key);
    } catch (Error error) {
      throw replayFailure("emptyState function", error);
    }
  }

  /** Returns the state after a stored event. Any failure is a runtime exception. */
  public S replay(S state, Object event) {
    try {
      return fold.apply(state, event);
    } catch (RuntimeException e) {
      throw e;
    } catch (Throwable error) {
      throw replayFailure("fold", error);
    }
  }

  // Pekko treats some errors as fatal, and would end the node instead of the recovery.
  private RuntimeException replayFailure(String function, Throwable cause) {
    return new IllegalStateException(
        "The " + function + " of service " + service + " has thrown " + cause, cause);
  }

  /** The factory of behaviors, which the {@code actormesh-state} module provides as a service. */
  public interface Behaviors {
    /**
     * Returns the behavior of a key.
     *
     * @param hosted whether the mesh runs the behavior directly, so that commands can share a
     *     commit
     */
    <S> Behavior<Object> create(EntityFunctions<S> functions, String key, boolean hosted);
  }

  /** The functions for one type of command. */
  public interface Handler<S> {
    /** Returns the simple name of the command's class. */
    String name();

    /** Decides a command that an actor is handling. */
    Decided<S> decide(S state, Object command, Position position);

    boolean streamsReply();

    /** Returns a reply that shares no mutable object with the given one. */
    Object copyReply(Object reply);

    /** Returns an exception that shares no mutable object with the given one, if it is declared. */
    RuntimeException copyError(RuntimeException error);

    /** Returns the message for the reply reference, or null if the command is one-way. */
    @Nullable Object toMessage(Object reply);

    /** Keeps the command's call open until the returned responder has ended it. */
    Responder open(Object command);
  }

  /**
   * The place of a command in the life of its entity.
   *
   * @param sequenceNumber the number of the last event before the command, or 0
   */
  public record Position(String key, long sequenceNumber, InstantSource clock) {}

  /**
   * The result of a decision.
   *
   * @param reply computes the reply from the state after the events
   */
  public record Decided<S>(List<?> events, Function<S, Object> reply, @Nullable Ending ending) {}

  /**
   * The result of a command.
   *
   * @param state the state after the events
   * @param reply the message for the reply reference, or null if the command is one-way
   */
  public record Step<S>(List<?> events, S state, @Nullable Object reply, @Nullable Ending ending) {}

  /** The end of an entity that a command has decided on. */
  public sealed interface Ending {
    /** The deletion directly after the command's events. */
    record Deletion() implements Ending {}

    /** The deletion with an event after a delay, which is not negative. */
    record Expiry(Duration delay, Object event) implements Ending {}
  }

  /** The recipient of a command's outcome. Exactly one of its methods is called, at most once. */
  public interface Responder {
    void complete(@Nullable Object reply);

    void fail(Throwable failure);
  }
}
