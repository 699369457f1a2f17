package io.actormesh.runtime.client;

import io.actormesh.runtime.context.WorkScope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A future that runs each callback in the context of the code that added it. {@code
 * CompletableFuture} has no single method through which callbacks pass, so all are overridden.
 */
abstract class ScopedFuture<T> extends CompletableFuture<T> {

  /** Returns the scope of a callback that the current thread is about to add. */
  abstract WorkScope scopeOfCallback();

  /** Adds a callback that runs no code of the application. */
  final void whenDone(Runnable action) {
    var unused =
        super.handle(
            (value, failure) -> {
              action.run();
              return true;
            });
  }

  @Override
  public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> action) {
    return super.thenApply(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> thenApplyAsync(Function<? super T, ? extends U> action) {
    return super.thenApplyAsync(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> thenApplyAsync(
      Function<? super T, ? extends U> action, Executor executor) {
    return super.thenApplyAsync(
        Callbacks.forExecutor(scopeOfCallback()).function(action), executor);
  }

  @Override
  public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
    return super.thenAccept(Callbacks.of(scopeOfCallback()).consumer(action));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action) {
    return super.thenAcceptAsync(Callbacks.of(scopeOfCallback()).consumer(action));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action, Executor executor) {
    return super.thenAcceptAsync(
        Callbacks.forExecutor(scopeOfCallback()).consumer(action), executor);
  }

  @Override
  public CompletableFuture<Void> thenRun(Runnable action) {
    return super.thenRun(Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> thenRunAsync(Runnable action) {
    return super.thenRunAsync(Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> thenRunAsync(Runnable action, Executor executor) {
    return super.thenRunAsync(Callbacks.forExecutor(scopeOfCallback()).runnable(action), executor);
  }

  @Override
  public <U, V> CompletableFuture<V> thenCombine(
      CompletionStage<? extends U> other, BiFunction<? super T, ? super U, ? extends V> action) {
    return super.thenCombine(other, Callbacks.of(scopeOfCallback()).biFunction(action));
  }

  @Override
  public <U, V> CompletableFuture<V> thenCombineAsync(
      CompletionStage<? extends U> other, BiFunction<? super T, ? super U, ? extends V> action) {
    return super.thenCombineAsync(other, Callbacks.of(scopeOfCallback()).biFunction(action));
  }

  @Override
  public <U, V> CompletableFuture<V> thenCombineAsync(
      CompletionStage<? extends U> other,
      BiFunction<? super T, ? super U, ? extends V> action,
      Executor executor) {
    return super.thenCombineAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).biFunction(action), executor);
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBoth(
      CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> action) {
    return super.thenAcceptBoth(other, Callbacks.of(scopeOfCallback()).biConsumer(action));
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBothAsync(
      CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> action) {
    return super.thenAcceptBothAsync(other, Callbacks.of(scopeOfCallback()).biConsumer(action));
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBothAsync(
      CompletionStage<? extends U> other,
      BiConsumer<? super T, ? super U> action,
      Executor executor) {
    return super.thenAcceptBothAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).biConsumer(action), executor);
  }

  @Override
  public CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable action) {
    return super.runAfterBoth(other, Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> runAfterBothAsync(CompletionStage<?> other, Runnable action) {
    return super.runAfterBothAsync(other, Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> runAfterBothAsync(
      CompletionStage<?> other, Runnable action, Executor executor) {
    return super.runAfterBothAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).runnable(action), executor);
  }

  @Override
  public <U> CompletableFuture<U> applyToEither(
      CompletionStage<? extends T> other, Function<? super T, U> action) {
    return super.applyToEither(other, Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> applyToEitherAsync(
      CompletionStage<? extends T> other, Function<? super T, U> action) {
    return super.applyToEitherAsync(other, Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> applyToEitherAsync(
      CompletionStage<? extends T> other, Function<? super T, U> action, Executor executor) {
    return super.applyToEitherAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).function(action), executor);
  }

  @Override
  public CompletableFuture<Void> acceptEither(
      CompletionStage<? extends T> other, Consumer<? super T> action) {
    return super.acceptEither(other, Callbacks.of(scopeOfCallback()).consumer(action));
  }

  @Override
  public CompletableFuture<Void> acceptEitherAsync(
      CompletionStage<? extends T> other, Consumer<? super T> action) {
    return super.acceptEitherAsync(other, Callbacks.of(scopeOfCallback()).consumer(action));
  }

  @Override
  public CompletableFuture<Void> acceptEitherAsync(
      CompletionStage<? extends T> other, Consumer<? super T> action, Executor executor) {
    return super.acceptEitherAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).consumer(action), executor);
  }

  @Override
  public CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable action) {
    return super.runAfterEither(other, Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> runAfterEitherAsync(CompletionStage<?> other, Runnable action) {
    return super.runAfterEitherAsync(other, Callbacks.of(scopeOfCallback()).runnable(action));
  }

  @Override
  public CompletableFuture<Void> runAfterEitherAsync(
      CompletionStage<?> other, Runnable action, Executor executor) {
    return super.runAfterEitherAsync(
        other, Callbacks.forExecutor(scopeOfCallback()).runnable(action), executor);
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> action) {
    return super.thenCompose(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> action) {
    return super.thenComposeAsync(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> action, Executor executor) {
    return super.thenComposeAsync(
        Callbacks.forExecutor(scopeOfCallback()).function(action), executor);
  }

  @Override
  public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> action) {
    return super.handle(Callbacks.of(scopeOfCallback()).biFunction(action));
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(
      BiFunction<? super T, Throwable, ? extends U> action) {
    return super.handleAsync(Callbacks.of(scopeOfCallback()).biFunction(action));
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(
      BiFunction<? super T, Throwable, ? extends U> action, Executor executor) {
    return super.handleAsync(Callbacks.forExecutor(scopeOfCallback()).biFunction(action), executor);
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
    return super.whenComplete(Callbacks.of(scopeOfCallback()).biConsumer(action));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action) {
    return super.whenCompleteAsync(Callbacks.of(scopeOfCallback()).biConsumer(action));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(
      BiConsumer<? super T, ? super Throwable> action, Executor executor) {
    return super.whenCompleteAsync(
        Callbacks.forExecutor(scopeOfCallback()).biConsumer(action), executor);
  }

  @Override
  public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> action) {
    return super.exceptionally(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public CompletableFuture<T> exceptionallyAsync(Function<Throwable, ? extends T> action) {
    return super.exceptionallyAsync(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public CompletableFuture<T> exceptionallyAsync(
      Function<Throwable, ? extends T> action, Executor executor) {
    return super.exceptionallyAsync(
        Callbacks.forExecutor(scopeOfCallback()).function(action), executor);
  }

  @Override
  public CompletableFuture<T> exceptionallyCompose(
      Function<Throwable, ? extends CompletionStage<T>> action) {
    return super.exceptionallyCompose(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public CompletableFuture<T> exceptionallyComposeAsync(
      Function<Throwable, ? extends CompletionStage<T>> action) {
    return super.exceptionallyComposeAsync(Callbacks.of(scopeOfCallback()).function(action));
  }

  @Override
  public CompletableFuture<T> exceptionallyComposeAsync(
      Function<Throwable, ? extends CompletionStage<T>> action, Executor executor) {
    return super.exceptionallyComposeAsync(
        Callbacks.forExecutor(scopeOfCallback()).function(action), executor);
  }
}
