package io.actormesh.runtime.state;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The pure functions of an event-sourced entity, without their types.
 *
 * @param idPrefix the text that precedes the key in a persistence ID
 * @param foldVersion the number that invalidates snapshots when it changes
 * @param handlers returns the handler of a command, or null if the entity has none
 */
public record EntityFunctions<S>(
    String idPrefix,
    Class<S> stateType,
    int foldVersion,
    Function<String, S> emptyState,
    BiFunction<S, Object, S> fold,
    Function<Object, @Nullable Handler<S>> handlers) {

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
    /** Decides a command and folds its events, without side effects. */
    Step<S> apply(S state, Object command);

    /** Keeps the command's call open until the returned responder has ended it. */
    Responder open(Object command);
  }

  /**
   * The result of a command.
   *
   * @param state the state after the events
   * @param reply the message for the reply reference, or null if the command is one-way
   */
  public record Step<S>(List<?> events, S state, @Nullable Object reply) {}

  /** The recipient of a command's outcome. Exactly one of its methods is called, at most once. */
  public interface Responder {
    void complete(@Nullable Object reply);

    void fail(Throwable failure);
  }
}
