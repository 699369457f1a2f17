package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import io.actormesh.runtime.state.EntityFunctions.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * A builder of a {@link DurableEntity}. It is not thread-safe.
 *
 * <p>A function rejects a command by throwing a declared error. Any exception fails only its own
 * command, and stores none of that command's events. Each {@code on} method throws an {@link
 * IllegalArgumentException} if the class is not an operation of the right kind, or already has a
 * function.
 *
 * @param <C> the protocol of the service
 * @param <E> the type of the events
 * @param <S> the type of the state
 */
public final class DurableEntityBuilder<C, E, S> {

  /** The function of one operation, whose reply is null if it is one-way. */
  private record Decider<E, S>(
      BiFunction<S, Object, EntityDecision<E, S, ?>> decide,
      Function<Object, @Nullable Object> toMessage,
      Function<Object, Responder> open) {}

  private record FoldingHandler<E, S>(Decider<E, S> decider, BiFunction<S, Object, S> fold)
      implements Handler<S> {
    @Override
    public Step<S> apply(S state, Object command) {
      EntityDecision<E, S, ?> decision =
          requireNonNull(
              decider.decide().apply(state, command),
              "The function returned null (expected: a decision)");
      S next = state;
      for (E event : decision.events) {
        next = fold.apply(next, event);
      }
      Object reply =
          requireNonNull(
              decision.reply.apply(next),
              "The reply is null (expected: a reply, or Done if there is no value)");
      return new Step<>(decision.events, next, decider.toMessage().apply(reply));
    }

    @Override
    public Responder open(Object command) {
      return decider.open().apply(command);
    }
  }

  private final ServiceContract<C> contract;
  private final Class<E> eventType;
  private final Class<S> stateType;
  private final HandledOperations<C> operations;
  private final Map<Operation<C>, Decider<E, S>> deciders = new HashMap<>();
  private @Nullable Function<String, S> emptyState;
  private @Nullable BiFunction<S, E, S> fold;
  private String idPrefix;
  private int foldVersion = 1;

  DurableEntityBuilder(ServiceContract<C> contract, Class<E> eventType, Class<S> stateType) {
    this.contract = requireNonNull(contract, "contract");
    this.eventType = requireObjectType(eventType, "eventType");
    this.stateType = requireObjectType(stateType, "stateType");
    this.operations = new HandledOperations<>(contract);
    this.idPrefix = contract.name() + "|";
  }

  private static <T> Class<T> requireObjectType(Class<T> type, String name) {
    if (requireNonNull(type, name).isPrimitive() || type.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          name
              + ": "
              + type.getName()
              + " (expected: a type that is neither primitive nor generic). Wrap the value in a record");
    }
    return type;
  }

  /** Sets the function that returns the state of a key without events. It is required. */
  @CanIgnoreReturnValue
  public DurableEntityBuilder<C, E, S> emptyState(Function<String, S> function) {
    emptyState = requireNonNull(function, "function");
    return this;
  }

  /** Sets the function that returns the state after any event. Call it exactly once. */
  @CanIgnoreReturnValue
  public DurableEntityBuilder<C, E, S> fold(BiFunction<S, E, S> function) {
    if (fold != null) {
      throw new IllegalStateException(
          "The entity of service "
              + contract.name()
              + " already has a fold. Handle all kinds of events in one function");
    }
    fold = requireNonNull(function, "function");
    return this;
  }

  /**
   * Sets the version of the fold, which is 1 by default. Increase it if the stored events now yield
   * another state. Each entity then ignores its snapshots, and replays its events.
   */
  @CanIgnoreReturnValue
  public DurableEntityBuilder<C, E, S> foldVersion(int version) {
    if (version < 1) {
      throw new IllegalArgumentException("version: " + version + " (expected: >= 1)");
    }
    foldVersion = version;
    return this;
  }

  /**
   * Sets the text that precedes the key in the persistence IDs, for events that a service has
   * already stored. The default is the service's name followed by {@code |}.
   */
  @CanIgnoreReturnValue
  public DurableEntityBuilder<C, E, S> persistenceIdPrefix(String prefix) {
    if (requireNonNull(prefix, "prefix").isEmpty()) {
      throw new IllegalArgumentException(
          "prefix: '' (expected: the text that precedes the key, such as 'Cart|')");
    }
    idPrefix = prefix;
    return this;
  }

  /**
   * Adds the function that decides a command.
   *
   * @param replyTo the accessor of the command's reply reference, which determines the reply type
   */
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> on(
      Class<M> type,
      Function<M, ActorRef<R>> replyTo,
      BiFunction<S, M, EntityDecision<E, S, R>> decide) {
    requireNonNull(replyTo, "replyTo");
    return add(
        type,
        false,
        decide,
        reply -> reply,
        command -> EntityResponders.plain(replyTo.apply(command)));
  }

  /** Adds a function whose reply is the value of a successful {@link StatusReply}. */
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> onStatus(
      Class<M> type,
      Function<M, ActorRef<StatusReply<R>>> replyTo,
      BiFunction<S, M, EntityDecision<E, S, R>> decide) {
    requireNonNull(replyTo, "replyTo");
    return add(
        type,
        false,
        decide,
        StatusReply::success,
        command -> EntityResponders.status(replyTo.apply(command)));
  }

  /** Adds a function that returns the events of a one-way message. The node logs its exceptions. */
  @CanIgnoreReturnValue
  public <M extends C> DurableEntityBuilder<C, E, S> onOneWay(
      Class<M> type, BiFunction<S, M, List<? extends E>> decide) {
    requireNonNull(decide, "decide");
    String target = contract.name() + "/" + type.getSimpleName();
    return add(
        type,
        true,
        (S state, M command) ->
            EntityDecision.<E, S, S>persistAll(decide.apply(state, command), next -> next),
        reply -> null,
        command -> EntityResponders.oneWay(target, command));
  }

  private <M extends C, R> DurableEntityBuilder<C, E, S> add(
      Class<M> type,
      boolean oneWay,
      BiFunction<S, M, EntityDecision<E, S, R>> decide,
      Function<Object, @Nullable Object> toMessage,
      Function<M, Responder> open) {
    requireNonNull(decide, "decide");
    deciders.put(
        operations.add(type, oneWay),
        new Decider<>(
            (state, command) -> decide.apply(state, type.cast(command)),
            toMessage,
            command -> open.apply(type.cast(command))));
    return this;
  }

  /**
   * Returns the entity.
   *
   * @throws IllegalStateException if the empty state, the fold or the function of an operation is
   *     missing
   */
  public DurableEntity<C, E, S> build() {
    if (emptyState == null || fold == null) {
      String method = emptyState == null ? "emptyState" : "fold";
      throw new IllegalStateException(
          "The entity of service "
              + contract.name()
              + " has no "
              + method
              + " function. Call "
              + method
              + "(...) before build()");
    }
    operations.requireComplete();
    BiFunction<S, Object, S> checkedFold = checked(fold);
    Map<Class<?>, Handler<S>> handlers = new HashMap<>();
    deciders.forEach(
        (operation, decider) ->
            operation
                .message()
                .valueClasses()
                .forEach(type -> handlers.put(type, new FoldingHandler<>(decider, checkedFold))));
    return new DurableEntity<>(
        contract,
        eventType,
        new EntityFunctions<>(
            idPrefix,
            stateType,
            foldVersion,
            emptyState.andThen(
                state -> requireNonNull(state, "The empty state is null (expected: a state)")),
            checkedFold,
            command -> handlers.get(command.getClass())));
  }

  private BiFunction<S, Object, S> checked(BiFunction<S, E, S> function) {
    return (state, event) ->
        requireNonNull(
            function.apply(state, eventType.cast(event)),
            "The fold returned null (expected: a state)");
  }
}
