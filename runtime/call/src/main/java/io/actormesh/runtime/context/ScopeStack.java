package io.actormesh.runtime.context;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the stack of the current thread within its innermost {@link WorkScope}, which takes a
 * few microseconds. Neither Pekko nor the JDK has a hook for the events that it detects, so it
 * relies on the names of their classes and methods. {@link StackAssumptions} verifies them at
 * startup.
 */
final class ScopeStack {
  private static final StackWalker STACK =
      StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), 16);

  private static final String PEKKO = "org.apache.pekko.";

  private static final List<String> LIBRARIES =
      List.of("java.", "scala.", PEKKO, "io.actormesh.runtime.");

  /** The role of a class, which is cached because reading a frame's method name is slow. */
  private enum Kind {
    BOUNDARY,
    STASH,
    PERSISTENT_BEHAVIOR,
    FUTURE_CALLBACK,
    ACTOR_CONTEXT,
    ASK,
    BEHAVIOR,
    NESTED_ACTOR,
    OTHER
  }

  private static final ClassValue<Kind> KINDS =
      new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
          return classify(type);
        }
      };

  /** The class whose frame marks the start of a scope. */
  private static final class Boundary {
    static <R extends @Nullable Object> R call(Supplier<R> task) {
      return task.get();
    }
  }

  private static volatile boolean distrusted;

  private ScopeStack() {}

  /** Makes all work count as that of another request, which disables inheritance. */
  static void distrust() {
    distrusted = true;
  }

  private static Kind classify(Class<?> type) {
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
    if (name.startsWith(PEKKO + "actor.typed.") && name.contains("dsl.AskPattern")) {
      return Kind.ASK;
    }
    return switch (name) {
      case PEKKO + "actor.typed.Behavior$" -> Kind.BEHAVIOR;
      // Test kits run an actor on the sender's thread.
      case PEKKO + "actor.typed.internal.adapter.ActorAdapter",
          PEKKO + "actor.testkit.typed.internal.BehaviorTestKitImpl" ->
          Kind.NESTED_ACTOR;
      case PEKKO + "actor.typed.internal.StashBufferImpl" -> Kind.STASH;
      case PEKKO + "actor.typed.internal.ActorContextImpl" -> Kind.ACTOR_CONTEXT;
      default -> Kind.OTHER;
    };
  }

  static <R extends @Nullable Object> R enter(Supplier<R> task) {
    return Boundary.call(task);
  }

  /**
   * Returns whether the thread is running an unstashed message, another actor, or a callback that
   * was added to a future before that future completed. Each may belong to another request.
   */
  static boolean runsOtherWork() {
    if (distrusted) {
      return true;
    }
    return mayRunOtherWork()
        && anyFrame(
            frame ->
                switch (kindOf(frame)) {
                  case STASH, NESTED_ACTOR -> true;
                  case FUTURE_CALLBACK -> frame.getMethodName().equals("tryFire");
                  // Pekko Persistence runs stashed read-only commands in its own loop.
                  case PERSISTENT_BEHAVIOR -> frame.getMethodName().contains("Unstash");
                  default -> false;
                });
  }

  /**
   * Returns whether the thread is running a callback because the application has completed a future
   * itself. The callbacks that Pekko or an executor runs belong to the current request.
   */
  static boolean runsCallbackOfApplication() {
    if (distrusted || !mayRunOtherWork()) {
      return distrusted;
    }
    List<StackFrame> frames = STACK.walk(all -> inScope(all).toList());
    for (int i = 1; i < frames.size(); i++) {
      StackFrame callee = frames.get(i - 1);
      if (callee.getDeclaringClass() == CompletableFuture.class
          && callee.getMethodName().startsWith("complete")
          && LIBRARIES.stream().noneMatch(frames.get(i).getClassName()::startsWith)) {
        return true;
      }
    }
    return false;
  }

  /** Returns false if the classes on the stack already rule out the work of another request. */
  private static boolean mayRunOtherWork() {
    Class<?>[] classes = StackClasses.read();
    for (int i = 0; classes != null && i < classes.length; i++) {
      switch (KINDS.get(classes[i])) {
        case BOUNDARY -> {
          return false;
        }
        case STASH, NESTED_ACTOR, FUTURE_CALLBACK, PERSISTENT_BEHAVIOR -> {
          return true;
        }
        default -> {}
      }
    }
    return classes == null;
  }

  /**
   * Returns whether the innermost ask is a behavior's call of the Java API's {@code
   * ActorContext.ask}. That is not true of an ask in its message factory. Nor is it true of a
   * callback or a route, which may use the context of an actor that is not a service's.
   */
  static boolean isInContextAsk() {
    List<StackFrame> callers =
        STACK.walk(
            frames ->
                inScope(frames)
                    .dropWhile(frame -> kindOf(frame) != Kind.ASK)
                    .dropWhile(frame -> kindOf(frame) == Kind.ASK)
                    .toList());
    return !callers.isEmpty()
        && isJavaContextAsk(callers.get(0))
        && callers.stream().anyMatch(frame -> kindOf(frame) == Kind.BEHAVIOR);
  }

  private static boolean isJavaContextAsk(StackFrame frame) {
    return kindOf(frame) == Kind.ACTOR_CONTEXT
        && frame.getMethodName().equals("ask")
        && frame.getDescriptor().startsWith("(Ljava/lang/Class;");
  }

  private static boolean anyFrame(Predicate<StackFrame> condition) {
    return STACK.walk(frames -> inScope(frames).anyMatch(condition));
  }

  private static Stream<StackFrame> inScope(Stream<StackFrame> frames) {
    return frames.takeWhile(frame -> kindOf(frame) != Kind.BOUNDARY);
  }

  private static Kind kindOf(StackFrame frame) {
    return KINDS.get(frame.getDeclaringClass());
  }
}
