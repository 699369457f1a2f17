package io.actormesh.runtime.context;

import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the stack of the current thread within its innermost {@link WorkScope}, which takes a
 * few microseconds. Neither Pekko nor the JDK has a hook for the events that it detects, so it
 * relies on the names of their classes and methods. {@code ContextPropagationTest} fails if those
 * change.
 */
final class ScopeStack {
  private static final StackWalker STACK =
      StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), 16);

  private static final String PEKKO = "org.apache.pekko.";

  /** The role of a class, which is cached because reading a frame's method name is slow. */
  private enum Kind {
    BOUNDARY,
    STASH,
    PERSISTENT_BEHAVIOR,
    FUTURE_CALLBACK,
    ACTOR_CONTEXT,
    OTHER
  }

  private static final ClassValue<Kind> KINDS =
      new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
          return kindOf(type);
        }
      };

  /** The class whose frame marks the start of a scope. */
  private static final class Boundary {
    static <R extends @Nullable Object> R call(Supplier<R> task) {
      return task.get();
    }
  }

  private ScopeStack() {}

  private static Kind kindOf(Class<?> type) {
    String name = type.getName();
    if (type == Boundary.class) {
      return Kind.BOUNDARY;
    }
    if (name.startsWith(CompletableFuture.class.getName() + "$")) {
      return Kind.FUTURE_CALLBACK;
    }
    if (name.startsWith(PEKKO + "persistence.typed.")
        && name.endsWith(".Running$HandlingCommands")) {
      return Kind.PERSISTENT_BEHAVIOR;
    }
    return switch (name) {
      case PEKKO + "actor.typed.internal.StashBufferImpl" -> Kind.STASH;
      case PEKKO + "actor.typed.internal.ActorContextImpl" -> Kind.ACTOR_CONTEXT;
      default -> Kind.OTHER;
    };
  }

  static <R extends @Nullable Object> R enter(Supplier<R> task) {
    return Boundary.call(task);
  }

  /**
   * Returns whether the thread is running an unstashed message, or a callback that was added to a
   * future before that future completed. Either may belong to another request.
   */
  static boolean runsOtherWork() {
    return anyFrame(
        frame ->
            switch (KINDS.get(frame.getDeclaringClass())) {
              case STASH -> true;
              case FUTURE_CALLBACK -> frame.getMethodName().equals("tryFire");
              // Pekko Persistence runs stashed read-only commands in its own loop.
              case PERSISTENT_BEHAVIOR -> frame.getMethodName().contains("Unstash");
              default -> false;
            });
  }

  /** Returns whether the thread is in the Java API's {@code ActorContext.ask}. */
  static boolean isInContextAsk() {
    return anyFrame(
            frame ->
                KINDS.get(frame.getDeclaringClass()) == Kind.ACTOR_CONTEXT
                    && frame.getMethodName().equals("ask"))
        && anyFrame(
            frame -> frame.getClassName().startsWith(PEKKO + "actor.typed.javadsl.AskPattern"));
  }

  private static boolean anyFrame(Predicate<StackFrame> condition) {
    return STACK.walk(
        frames ->
            frames
                .takeWhile(frame -> KINDS.get(frame.getDeclaringClass()) != Kind.BOUNDARY)
                .anyMatch(condition));
  }
}
