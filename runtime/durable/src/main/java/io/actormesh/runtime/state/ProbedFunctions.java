package io.actormesh.runtime.state;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the functions inside a behavior. An application can wrap the behavior of an entity, and can
 * build its functions separately for each key.
 */
public final class ProbedFunctions {

  private static final ThreadLocal<@Nullable Consumer<EntityFunctions<?>>> RECEIVER =
      new ThreadLocal<>();

  private ProbedFunctions() {}

  /** Returns a behavior that passes its functions, if it has any, to a receiver when it starts. */
  public static <C> Behavior<C> capturing(
      Supplier<Behavior<C>> factory, Consumer<EntityFunctions<?>> receiver) {
    return Behaviors.setup(
        context -> {
          RECEIVER.set(receiver);
          try {
            return Behavior.start(factory.get(), context);
          } finally {
            RECEIVER.remove();
          }
        });
  }

  /** Reports the functions of the behavior that is starting on this thread. */
  public static void onStart(EntityFunctions<?> functions) {
    Consumer<EntityFunctions<?>> receiver = RECEIVER.get();
    if (receiver != null) {
      receiver.accept(functions);
    }
  }
}
