package io.actormesh.runtime.logging;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Hides the node's own I/O from the OpenTelemetry Java agent, which would start a trace for every
 * poll. It uses the context entry with which OpenTelemetry's exporters hide their requests. The
 * agent passes that entry on to callbacks and messages. Without the agent, tasks run directly.
 *
 * <p>The entry cannot be set once per thread, because the agent resets the context whenever an
 * actor runs, and because the node shares threads with the application.
 */
public final class Untraced {

  /** A task that may throw a checked exception. */
  @FunctionalInterface
  public interface Task<T extends @Nullable Object, E extends Throwable> {
    T call() throws E;
  }

  private static final @Nullable Executor SUPPRESSOR = findSuppressor();

  private Untraced() {}

  /** Returns whether the JVM has the agent. */
  public static boolean isAgentPresent() {
    return SUPPRESSOR != null;
  }

  /** Runs a task on the current thread, so that the agent creates no spans for it. */
  @SuppressWarnings("unchecked") // The task throws only E or unchecked exceptions.
  public static <T extends @Nullable Object, E extends Throwable> T call(Task<T, E> task) throws E {
    if (SUPPRESSOR == null) {
      return task.call();
    }
    Object[] result = new Object[1];
    Throwable[] failure = new Throwable[1];
    SUPPRESSOR.execute(
        () -> {
          try {
            result[0] = task.call();
          } catch (Throwable e) {
            failure[0] = e;
          }
        });
    if (failure[0] != null) {
      throw (E) failure[0];
    }
    return (T) result[0];
  }

  /** Uses reflection, because the API is optional here, and its versions differ in the package. */
  private static @Nullable Executor findSuppressor() {
    if (load("io.opentelemetry.javaagent.OpenTelemetryAgent") == null) {
      return null;
    }
    for (String name : List.of("impl", "internal")) {
      Class<?> util = load("io.opentelemetry.api." + name + ".InstrumentationUtil");
      if (util != null) {
        try {
          MethodHandle suppress =
              MethodHandles.publicLookup()
                  .findStatic(
                      util,
                      "suppressInstrumentation",
                      MethodType.methodType(void.class, Runnable.class));
          return MethodHandleProxies.asInterfaceInstance(Executor.class, suppress);
        } catch (ReflectiveOperationException e) {
          return null;
        }
      }
    }
    return null;
  }

  private static @Nullable Class<?> load(String name) {
    try {
      return Class.forName(name, false, Untraced.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      return null;
    }
  }
}
