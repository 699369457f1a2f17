package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.context.WorkScope;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Binds callbacks to the current thread's request. A callback without a request is bound as well,
 * because the thread that completes its future may be working for another one.
 */
final class Callbacks {
  /** The scope of the callbacks, or null to leave it to their executor. */
  private final @Nullable WorkScope scope;

  private Callbacks(@Nullable WorkScope scope) {
    this.scope = scope;
  }

  static Callbacks of(WorkScope captured) {
    return new Callbacks(captured);
  }

  /**
   * Returns the binding for callbacks that have their own executor. If the current thread has no
   * request, the executor of a route or of a delivery can still supply one.
   */
  static Callbacks forExecutor(WorkScope captured) {
    return new Callbacks(captured.origin() == null ? null : captured);
  }

  private <R extends @Nullable Object> R call(Supplier<R> task) {
    return scope == null ? task.get() : scope.call(task);
  }

  private void run(Runnable task) {
    if (scope == null) {
      task.run();
    } else {
      scope.run(task);
    }
  }

  <T, R> Function<T, R> function(Function<? super T, ? extends R> action) {
    requireNonNull(action);
    return value -> call(() -> action.apply(value));
  }

  <T, U, R> BiFunction<T, U, R> biFunction(BiFunction<? super T, ? super U, ? extends R> action) {
    requireNonNull(action);
    return (first, second) -> call(() -> action.apply(first, second));
  }

  <T> Consumer<T> consumer(Consumer<? super T> action) {
    requireNonNull(action);
    return value -> run(() -> action.accept(value));
  }

  <T, U> BiConsumer<T, U> biConsumer(BiConsumer<? super T, ? super U> action) {
    requireNonNull(action);
    return (first, second) -> run(() -> action.accept(first, second));
  }

  Runnable runnable(Runnable action) {
    requireNonNull(action);
    return () -> run(action);
  }
}
