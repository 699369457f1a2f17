package io.actormesh.runtime.client;

import io.actormesh.runtime.context.WorkScope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/**
 * Adds context propagation to the results of operations that are not calls, such as view queries.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ScopedStages {
  private ScopedStages() {}

  /**
   * Returns a future with the stage's outcome, whose callbacks run as a {@link MeshFuture}'s do.
   */
  public static <T> CompletableFuture<T> of(CompletionStage<T> stage) {
    MeshFuture<T> future = new MeshFuture<>(stage.toCompletableFuture().defaultExecutor());
    var unused =
        stage.handle(
            (value, failure) ->
                WorkScope.NONE.call(
                    () ->
                        failure == null
                            ? future.complete(value)
                            : future.completeExceptionally(failure)));
    return future;
  }
}
