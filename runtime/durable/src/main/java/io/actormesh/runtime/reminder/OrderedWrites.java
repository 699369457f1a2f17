package io.actormesh.runtime.reminder;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs each entity's reminder operations in submission order. Operations of different entities run
 * concurrently. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class OrderedWrites {

  private record Entity(String service, String key) {}

  private final Executor blocking;
  private final ConcurrentMap<Entity, CompletableFuture<?>> last = new ConcurrentHashMap<>();

  /**
   * Creates an instance that all services of a node share.
   *
   * @param blocking the executor that runs the operations
   */
  public OrderedWrites(Executor blocking) {
    this.blocking = blocking;
  }

  /** Returns whether no operation is running or waiting. */
  public boolean isIdle() {
    return last.isEmpty();
  }

  /** Runs an operation after all earlier operations of the same entity have succeeded or failed. */
  public <T> CompletionStage<T> submit(String service, String key, Supplier<T> operation) {
    return submit(service, key, CompletableFuture.completedFuture(true), ready -> operation.get());
  }

  /**
   * Runs an operation in its turn, as soon as its input is available. It fails if the input does.
   */
  <I, T> CompletionStage<T> submit(
      String service, String key, CompletionStage<I> input, Function<I, T> operation) {
    Entity entity = new Entity(service, key);
    CompletableFuture<T> done = new CompletableFuture<>();
    CompletableFuture<?> previous = last.put(entity, done);
    var unused =
        (previous == null ? CompletableFuture.completedFuture(true) : previous)
            .handle((result, failure) -> true)
            .thenCompose(ready -> input)
            .thenApplyAsync(operation, blocking)
            .whenComplete(
                (result, failure) -> {
                  last.remove(entity, done);
                  if (failure == null) {
                    done.complete(result);
                  } else {
                    done.completeExceptionally(failure);
                  }
                });
    // Return a copy, so that a caller that cancels the future cannot start the next operation
    // early.
    return done.copy();
  }
}
