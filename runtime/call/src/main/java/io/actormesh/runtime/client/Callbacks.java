package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.context.WorkScope;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Binds callbacks to the current thread's request. A callback without a request is bound as well,
 * because the thread that completes its future may be working for another one.
 */
final class Callbacks {
  private Callbacks() {}

  private static WorkScope scopeOf(Object callback) {
    requireNonNull(callback);
    return WorkScope.capture();
  }

  static <T, R> Function<T, R> function(Function<? super T, ? extends R> action) {
    WorkScope scope = scopeOf(action);
    return value -> scope.call(() -> action.apply(value));
  }

  static <T, U, R> BiFunction<T, U, R> biFunction(
      BiFunction<? super T, ? super U, ? extends R> action) {
    WorkScope scope = scopeOf(action);
    return (first, second) -> scope.call(() -> action.apply(first, second));
  }

  static <T> Consumer<T> consumer(Consumer<? super T> action) {
    WorkScope scope = scopeOf(action);
    return value -> scope.run(() -> action.accept(value));
  }

  static <T, U> BiConsumer<T, U> biConsumer(BiConsumer<? super T, ? super U> action) {
    WorkScope scope = scopeOf(action);
    return (first, second) -> scope.run(() -> action.accept(first, second));
  }

  static Runnable runnable(Runnable action) {
    WorkScope scope = scopeOf(action);
    return () -> scope.run(action);
  }
}
