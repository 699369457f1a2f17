package io.actormesh.runtime.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The pending result of a call. Canceling this future cancels the call, so that the service skips
 * it if it is still queued. A remote node may start the call before the cancellation arrives, so
 * treat the outcome as unknown.
 *
 * <p>The future completes on the mesh's executor, which is also the default executor for its {@code
 * ...Async} methods. It never uses the JDK's default asynchronous executor, which starts a new
 * thread for each task on a machine with two cores.
 *
 * @param <T> the type of the reply
 */
public final class MeshFuture<T> extends CompletableFuture<T> {

  private final Executor executor;
  private volatile @Nullable Runnable cancelAction;

  /** Creates a future whose asynchronous methods run on the given executor by default. */
  MeshFuture(Executor executor) {
    this.executor = executor;
  }

  /** Sets the action to run when this future is canceled. */
  void onCancel(Runnable action) {
    cancelAction = action;
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    boolean cancelled = super.cancel(mayInterruptIfRunning);
    Runnable action = cancelAction;
    if (cancelled && action != null) {
      cancelAction = null;
      action.run();
    }
    return cancelled;
  }

  @Override
  public Executor defaultExecutor() {
    return executor;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new MeshFuture<>(executor);
  }
}
