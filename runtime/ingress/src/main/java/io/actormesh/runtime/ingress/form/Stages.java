package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Loops over asynchronous steps. */
final class Stages {
  private Stages() {}

  /** Repeats a step until it has a result or fails. */
  static <T> CompletionStage<T> repeat(Supplier<CompletionStage<Optional<T>>> step) {
    CompletableFuture<T> result = new CompletableFuture<>();
    resume(step, result);
    return result;
  }

  /** Uses a loop for the steps that are ready, because recursion could overflow the stack. */
  private static <T> void resume(
      Supplier<CompletionStage<Optional<T>>> step, CompletableFuture<T> result) {
    while (!result.isDone()) {
      CompletableFuture<?> done =
          completedFuture(step)
              .thenCompose(Supplier::get)
              .handle(
                  (value, failure) ->
                      failure == null
                          ? value.map(result::complete).isPresent()
                          : result.completeExceptionally(failure));
      if (!done.isDone()) {
        var unused = done.thenRun(() -> resume(step, result));
        return;
      }
    }
  }
}
