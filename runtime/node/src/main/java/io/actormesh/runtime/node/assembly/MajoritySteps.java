package io.actormesh.runtime.node.assembly;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The startup steps that need a majority. They always run in order, but the startup stops waiting
 * for them once the node serves without a majority. Calls must not overlap.
 */
final class MajoritySteps {

  private final CompletionStage<?> withoutMajority;
  private final BooleanSupplier leaving;
  private final Consumer<Throwable> onLateFailure;
  private final AtomicBoolean failed = new AtomicBoolean();
  private volatile CompletionStage<?> last = CompletableFuture.completedFuture(true);

  /**
   * Creates an empty sequence.
   *
   * @param onLateFailure receives the failure of a step for which the startup has not waited
   */
  MajoritySteps(
      CompletionStage<?> withoutMajority,
      BooleanSupplier leaving,
      Consumer<Throwable> onLateFailure) {
    this.withoutMajority = withoutMajority;
    this.leaving = leaving;
    this.onLateFailure = onLateFailure;
  }

  /** Appends a step. The result is true once it has completed, or false if it continues later. */
  CompletionStage<Boolean> run(Supplier<CompletionStage<?>> step) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    // The termination of a leaving node ends its startup.
    CompletionStage<?> next =
        last.thenCompose(
            done ->
                leaving.getAsBoolean()
                    ? new CompletableFuture<Void>()
                    : step.get().thenRun(() -> {}));
    last = next;
    next.whenComplete(
        (done, failure) -> {
          if (failure == null) {
            result.complete(true);
          } else if (!result.completeExceptionally(failure)
              && !leaving.getAsBoolean()
              && !failed.getAndSet(true)) {
            onLateFailure.accept(failure);
          }
        });
    withoutMajority.thenRun(() -> result.complete(false));
    return result;
  }
}
