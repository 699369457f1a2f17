package io.actormesh.runtime.health;

import io.actormesh.runtime.failure.StageFailures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs a health check with a timeout. */
final class CheckExecution {

  private final HealthCheck check;
  private final HealthThreads threads;
  private final AtomicBoolean invoking = new AtomicBoolean();

  CheckExecution(HealthCheck check, HealthThreads threads) {
    this.check = check;
    this.threads = threads;
  }

  /**
   * Runs the check. If the previous invocation has not returned yet, the check is not invoked again
   * and this run times out. The returned future never completes exceptionally. It completes on the
   * thread of the check or on a timer thread.
   */
  CompletableFuture<HealthResult> execute(Duration timeout) {
    CompletableFuture<HealthResult> future = new CompletableFuture<>();
    if (invoking.compareAndSet(false, true)) {
      threads.checks().execute(() -> invoke(future));
    }
    String timeoutMessage = "timed out after " + timeout.toMillis() + " ms";
    threads.timers().schedule(timeout, () -> future.complete(HealthResult.failed(timeoutMessage)));
    return future;
  }

  private void invoke(CompletableFuture<HealthResult> future) {
    try {
      CompletionStage<HealthResult> stage = check.check();
      var unused =
          stage.whenComplete(
              (result, failure) ->
                  future.complete(failure == null ? failIfNull(result) : failed(failure)));
    } catch (Exception | Error e) {
      future.complete(failed(e));
    } finally {
      invoking.set(false);
    }
  }

  private static HealthResult failIfNull(@Nullable HealthResult result) {
    return result == null ? HealthResult.failed("the check returned null") : result;
  }

  private static HealthResult failed(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    return HealthResult.failed("the check failed with an exception: " + cause);
  }
}
