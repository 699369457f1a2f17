package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.host.instance.ConcurrentBehavior;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ExtensibleBehavior;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The behavior that {@link ServiceHandlers} builds. It is immutable, so actors can share it. */
final class FunctionBehavior<C> extends ExtensibleBehavior<C> implements ConcurrentBehavior {

  private final Map<Class<?>, Consumer<C>> byClass = new HashMap<>();

  FunctionBehavior(Map<Operation<C>, Consumer<C>> handlers) {
    handlers.forEach(
        (operation, handler) ->
            operation.message().valueClasses().forEach(type -> byClass.put(type, handler)));
  }

  @Override
  public Behavior<C> receive(TypedActorContext<C> context, C message) {
    return tryHandle(message) ? Behaviors.same() : Behaviors.unhandled();
  }

  @Override
  @SuppressWarnings("unchecked") // Only the classes of the protocol have a function.
  public boolean tryHandle(Object message) {
    Consumer<C> handler = byClass.get(message.getClass());
    if (handler != null) {
      handler.accept((C) message);
    }
    return handler != null;
  }

  @Override
  public Behavior<C> receiveSignal(TypedActorContext<C> context, Signal signal) {
    return Behaviors.unhandled();
  }
}
