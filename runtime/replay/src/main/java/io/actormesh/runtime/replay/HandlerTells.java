package io.actormesh.runtime.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * The one-way calls of one handler. Its delivery waits for them even if the handler has not
 * returned their stages, and fails if it cannot have handled the failure of one. Thread-safe.
 */
public final class HandlerTells {
  private record Failure(Throwable cause, BooleanSupplier seen) {}

  private final List<Failure> failures = new ArrayList<>();
  private int inFlight;

  /** The stage that completes when no call is in flight, or null while the handler is running. */
  private @Nullable CompletableFuture<Done> idle;

  HandlerTells() {}

  public synchronized void onStarted() {
    inFlight++;
  }

  /**
   * Records a failure, before the call's future completes.
   *
   * @param seen returns whether the handler has used that future
   */
  public synchronized void onFailed(Throwable cause, BooleanSupplier seen) {
    failures.add(new Failure(cause, idle == null ? seen : () -> false));
  }

  /** Records the end of a call, after the callbacks of its future have started further calls. */
  public void onEnded() {
    CompletableFuture<Done> waiting;
    synchronized (this) {
      waiting = --inFlight == 0 ? idle : null;
    }
    if (waiting != null) {
      waiting.complete(Done.getInstance());
    }
  }

  /** Returns a stage with the value of a handler that has succeeded, or with a missed failure. */
  public synchronized <T extends @Nullable Object> CompletionStage<T> await(T value) {
    idle =
        inFlight == 0
            ? CompletableFuture.completedFuture(Done.getInstance())
            : new CompletableFuture<>();
    return idle.thenCompose(
        done -> {
          Throwable missed = takeMissedFailure();
          return missed == null
              ? CompletableFuture.completedFuture(value)
              : CompletableFuture.failedFuture(missed);
        });
  }

  private synchronized @Nullable Throwable takeMissedFailure() {
    Throwable missed =
        failures.stream()
            .filter(failure -> !failure.seen().getAsBoolean())
            .map(Failure::cause)
            .findFirst()
            .orElse(null);
    failures.clear();
    return missed;
  }
}
