package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.EntityHandler.Decider;
import io.actormesh.runtime.state.EmptyStates;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import io.actormesh.runtime.state.StateLayouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function3;
import org.apache.pekko.pattern.StatusReply;
import org.jetbrains.annotations.ApiStatus;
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

  private final ServiceContract<C> contract;
  private final Class<E> eventType;
  private final Class<S> stateType;
  private final HandledOperations<C> operations;
  private final Map<Class<?>, EntityHandler<E, S>> handlers = new HashMap<>();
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

  /**
   * Sets the function that returns the state after any event. Call it exactly once. The function
   * must be deterministic. It may modify the state that it receives, and return it. It receives
   * each event as it is stored, without its transient fields.
   */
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
   * another state. Each entity then replays its events until a write saves a new snapshot, without
   * first comparing them with the former one. Views have their own version.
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
    return addPlain(type, replyTo, withoutContext(type, decide));
  }

  /** Adds a function that also receives the context of the command. */
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> on(
      Class<M> type,
      Function<M, ActorRef<R>> replyTo,
      Function3<S, M, DecisionContext, EntityDecision<E, S, R>> decide) {
    return addPlain(type, replyTo, withContext(type, decide));
  }

  /** Adds a function whose reply is the value of a successful {@link StatusReply}. */
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> onStatus(
      Class<M> type,
      Function<M, ActorRef<StatusReply<R>>> replyTo,
      BiFunction<S, M, EntityDecision<E, S, R>> decide) {
    return addStatus(type, replyTo, withoutContext(type, decide));
  }

  /** Adds a function with a {@link StatusReply} that also receives the context of the command. */
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> onStatus(
      Class<M> type,
      Function<M, ActorRef<StatusReply<R>>> replyTo,
      Function3<S, M, DecisionContext, EntityDecision<E, S, R>> decide) {
    return addStatus(type, replyTo, withContext(type, decide));
  }

  /** Adds a function that returns the events of a one-way message. The node logs its exceptions. */
  @CanIgnoreReturnValue
  public <M extends C> DurableEntityBuilder<C, E, S> onOneWay(
      Class<M> type, BiFunction<S, M, List<? extends E>> decide) {
    requireNonNull(decide, "decide");
    return addOneWay(
        type, withoutContext(type, (state, command) -> withoutReply(decide.apply(state, command))));
  }

  /** Adds a function for a one-way message that also receives the context of the message. */
  @CanIgnoreReturnValue
  public <M extends C> DurableEntityBuilder<C, E, S> onOneWay(
      Class<M> type, Function3<S, M, DecisionContext, List<? extends E>> decide) {
    requireNonNull(decide, "decide");
    return addOneWay(
        type,
        withContext(
            type,
            (state, command, context) -> withoutReply(decide.apply(state, command, context))));
  }

  /**
   * Handles an operation that needs no state. The entity serves other calls until the stage
   * completes.
   *
   * @hidden
   */
  @ApiStatus.Internal
  @CanIgnoreReturnValue
  public <M extends C, R> DurableEntityBuilder<C, E, S> onStateless(
      Class<M> type, Function<M, ActorRef<R>> replyTo, Function<M, CompletionStage<R>> handler) {
    return add(
        type,
        false,
        (state, command, context) -> EntityDecision.reply(Done.done()),
        reply -> null,
        command -> EntityResponders.deferred(replyTo.apply(command), () -> handler.apply(command)));
  }

  private EntityDecision<E, S, Done> withoutReply(List<? extends E> events) {
    return EntityDecision.persistAll(events, next -> Done.done());
  }

  private <M, R> Decider<E, S> withoutContext(
      Class<M> type, BiFunction<S, M, EntityDecision<E, S, R>> decide) {
    requireNonNull(decide, "decide");
    return (state, command, context) -> decide.apply(state, type.cast(command));
  }

  private <M, R> Decider<E, S> withContext(
      Class<M> type, Function3<S, M, DecisionContext, EntityDecision<E, S, R>> decide) {
    requireNonNull(decide, "decide");
    return (state, command, context) -> decide.apply(state, type.cast(command), context.get());
  }

  private <M extends C, R> DurableEntityBuilder<C, E, S> addPlain(
      Class<M> type, Function<M, ActorRef<R>> replyTo, Decider<E, S> decider) {
    requireNonNull(replyTo, "replyTo");
    return add(
        type,
        false,
        decider,
        reply -> reply,
        command -> EntityResponders.plain(replyTo.apply(command)));
  }

  private <M extends C, R> DurableEntityBuilder<C, E, S> addStatus(
      Class<M> type, Function<M, ActorRef<StatusReply<R>>> replyTo, Decider<E, S> decider) {
    requireNonNull(replyTo, "replyTo");
    return add(
        type,
        false,
        decider,
        StatusReply::success,
        command -> EntityResponders.status(replyTo.apply(command)));
  }

  private <M extends C> DurableEntityBuilder<C, E, S> addOneWay(
      Class<M> type, Decider<E, S> decider) {
    String target = contract.name() + "/" + type.getSimpleName();
    return add(
        type, true, decider, reply -> null, command -> EntityResponders.oneWay(target, command));
  }

  private <M extends C> DurableEntityBuilder<C, E, S> add(
      Class<M> type,
      boolean oneWay,
      Decider<E, S> decider,
      Function<Object, @Nullable Object> toMessage,
      Function<M, Responder> open) {
    Operation<C> operation = operations.add(type, oneWay);
    EntityHandler<E, S> handler =
        new EntityHandler<>(
            operation, decider, toMessage, command -> open.apply(type.cast(command)));
    operation.message().valueClasses().forEach(each -> handlers.put(each, handler));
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
    Map<Class<?>, EntityHandler<E, S>> byClass = Map.copyOf(handlers);
    StateLayouts layouts = StateLayouts.of(stateType, contract.conversions());
    return new DurableEntity<>(
        contract,
        eventType,
        byClass,
        new EntityFunctions<>(
            contract.name(),
            idPrefix,
            stateType,
            layouts,
            foldVersion,
            new EmptyStates<>(contract.name(), layouts, emptyState),
            checked(fold),
            command -> byClass.get(command.getClass()),
            new AtomicBoolean()));
  }

  private BiFunction<S, Object, S> checked(BiFunction<S, E, S> function) {
    return (state, event) ->
        requireNonNull(
            function.apply(state, eventType.cast(event)),
            "The fold returned null (expected: a state)");
  }
}
