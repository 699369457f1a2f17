package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.state.EntityFunctions.Decided;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Position;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import scala.util.Failure;

/** The function of one operation of a {@link DurableEntity}. Immutable. */
final class EntityHandler<E, S> implements Handler<S> {

  /** The application's function. Most functions need no context, so it is created on demand. */
  interface Decider<E, S> {
    EntityDecision<E, S, ?> decide(S state, Object command, Supplier<DecisionContext> context)
        throws Exception;
  }

  private final Operation<?> operation;
  private final Function<Object, @Nullable ActorRef<?>> replyTo;
  private final Decider<E, S> decider;
  private final Function<Object, @Nullable Object> toMessage;
  private final Function<Object, Responder> open;
  private final UnaryOperator<Object> replyCopier;
  private final Map<Class<?>, UnaryOperator<Object>> errorCopiers = new HashMap<>();

  <C> EntityHandler(
      Operation<C> operation,
      Decider<E, S> decider,
      Function<Object, @Nullable Object> toMessage,
      Function<Object, Responder> open) {
    this.operation = operation;
    this.replyTo = command -> operation.replyTo(operation.messageType().cast(command));
    this.decider = decider;
    this.toMessage = toMessage;
    this.open = open;
    this.replyCopier = operation.reply().map(LocalCopies::ofMutable).orElse(reply -> reply);
    operation
        .errors()
        .values()
        .forEach(error -> errorCopiers.put(error.rawType(), LocalCopies.ofMutable(error)));
  }

  @Override
  public String name() {
    return operation.messageType().getSimpleName();
  }

  @Override
  public Decided<S> decide(S state, Object command, Position position) {
    Decided<S> decided =
        decide(state, command, () -> DecisionContext.of(position, callOf(command)));
    ActorRef<?> caller = replyTo.apply(command);
    if (caller != null && ReplyRef.toClassic(caller) instanceof ReplyRef local) {
      local.call().onDecided(!decided.events().isEmpty());
    }
    return decided;
  }

  Decided<S> decide(S state, Object command, Supplier<DecisionContext> context) {
    EntityDecision<E, S, ?> decision;
    try {
      decision = decider.decide(state, command, context);
    } catch (Exception e) {
      // This rethrows a checked exception unwrapped, because the contract may declare it.
      return new Failure<Decided<S>>(e).get();
    }
    requireNonNull(decision, "The function returned null (expected: a decision)");
    return new Decided<>(
        decision.events,
        next ->
            requireNonNull(
                decision.reply.apply(next),
                "The reply is null (expected: a reply, or Done if there is no value)"),
        decision.ending);
  }

  private @Nullable CallContext callOf(Object command) {
    ActorRef<?> caller = replyTo.apply(command);
    if (caller != null) {
      return MeshRequest.of(caller).context().orElse(null);
    }
    HostedCall<?> call = FunctionCalls.callOf(command);
    return call == null ? null : call.context();
  }

  @Override
  public boolean streamsReply() {
    return operation.streamsReply();
  }

  @Override
  public Object copyReply(Object reply) {
    return operation.streamsReply() || reply instanceof Done ? reply : replyCopier.apply(reply);
  }

  @Override
  public RuntimeException copyError(RuntimeException error) {
    UnaryOperator<Object> copier = errorCopiers.get(error.getClass());
    return copier == null ? error : (RuntimeException) copier.apply(error);
  }

  @Override
  public @Nullable Object toMessage(Object reply) {
    return toMessage.apply(reply);
  }

  @Override
  public Responder open(Object command) {
    return open.apply(command);
  }
}
