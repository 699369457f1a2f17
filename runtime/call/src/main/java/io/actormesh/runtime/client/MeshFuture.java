package io.actormesh.runtime.client;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.context.Continuation;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.link.InlineLane;
import io.actormesh.runtime.replay.HandlerTells;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The pending result of a call. Canceling this future cancels the call, so that the service skips
 * it if it is still queued. A remote node may start the call before the cancellation arrives, so
 * treat the outcome as unknown.
 *
 * <p>The future completes on the mesh's executor, which is also the default executor for its {@code
 * ...Async} methods. It never uses the JDK's default asynchronous executor, which starts a new
 * thread for each task on a machine with two cores. If a thread waits in {@link #join} or {@link
 * #get} and the future has no callback, the waiting thread may complete the future itself.
 *
 * <p>Each callback, on any executor, has the MDC and the span of the request whose code added it,
 * or of the request to which that code has bound the call. A thread that waits for the future runs
 * none of its callbacks.
 *
 * @param <T> the type of the reply
 */
public final class MeshFuture<T> extends ScopedFuture<T> {

  private final Executor executor;
  private volatile @Nullable Runnable cancelAction;

  private final Continuation continuation;

  /**
   * The handoffs to the threads that wait for this future. Each thread runs its handoff's value,
   * which is either the completion of this future or an empty task.
   */
  private volatile @Nullable Set<CompletableFuture<Runnable>> waiters;

  private volatile boolean hasCallbacks;
  private volatile boolean joined;

  /** The calls that the delivery of this one-way call waits for, or null. Set before the start. */
  @Nullable HandlerTells tells;

  /** Whether an actor reference has made the call, so that no application code has this future. */
  boolean hidden;

  /**
   * Whether this is the result of a step with a limit. It is set before the caller receives the
   * future.
   */
  boolean limitedStep;

  /** A future in whose {@code join} no fork-join worker runs the queued tasks of its pool. */
  private static final class Handoff extends CompletableFuture<Runnable> {
    @Override
    public Executor defaultExecutor() {
      return Runnable::run;
    }
  }

  /** Creates a future whose asynchronous methods run on the given executor by default. */
  MeshFuture(Executor executor) {
    this(executor, Continuation.UNBOUND);
  }

  MeshFuture(Executor executor, Continuation continuation) {
    this.executor = executor;
    this.continuation = continuation;
  }

  /** Sets the action to run when this future is canceled. */
  void onCancel(Runnable action) {
    cancelAction = action;
  }

  /**
   * Passes the task that completes this future to a waiting thread, which saves the wake-up of a
   * callback thread. The current thread never runs the task, because a callback can be added at any
   * time.
   *
   * @return false if no thread waits or the future has callbacks, so the caller must run the task
   *     elsewhere
   */
  boolean tryHandOff(Runnable completion) {
    Set<CompletableFuture<Runnable>> all = waiters;
    return all != null
        && all.size() == 1
        && isOnlyAwaited()
        && all.stream().anyMatch(handoff -> handoff.complete(() -> completeOnWaiter(completion)));
  }

  /** Reports the failure with which this future is about to complete to its delivery, if any. */
  void beforeFailure(Throwable failure) {
    if (tells != null) {
      // The JDK's allOf and thenCompose add their dependents without calling a method of this
      // class.
      boolean hadDependents = getNumberOfDependents() > 0;
      tells.onFailed(failure, () -> !hidden && (hadDependents || hasCallbacks || joined));
    }
  }

  private boolean isOnlyAwaited() {
    // The wake-up of the waiting threads is one dependent.
    return !hasCallbacks && getNumberOfDependents() == 1;
  }

  /** Completes this future, unless it has gained a callback since the handoff. */
  private synchronized void completeOnWaiter(Runnable completion) {
    if (isOnlyAwaited()) {
      completion.run();
    } else {
      executor.execute(completion);
    }
  }

  @Override
  WorkScope scopeOfCallback() {
    hasCallbacks = true;
    if (waiters == null) {
      return continuation.capture();
    }
    // A waiting thread that has missed the flag completes this future before the callback is added.
    synchronized (this) {
      return continuation.capture();
    }
  }

  @Override
  @SuppressForbidden("the application has chosen to block")
  public T join() {
    for (CompletableFuture<Runnable> handoff; (handoff = startWaiting()) != null; ) {
      handoff.join().run();
    }
    return super.join();
  }

  @Override
  @SuppressForbidden("the application has chosen to block")
  public T get() throws InterruptedException, ExecutionException {
    for (CompletableFuture<Runnable> handoff; (handoff = startWaiting()) != null; ) {
      try {
        handoff.get();
      } finally {
        stopWaiting(handoff);
      }
    }
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    long startNanos = Ticker.system().nowNanos();
    for (CompletableFuture<Runnable> handoff; (handoff = startWaiting()) != null; ) {
      try {
        handoff.get(
            unit.toNanos(Math.max(0, timeout)) - (Ticker.system().nowNanos() - startNanos),
            TimeUnit.NANOSECONDS);
      } catch (TimeoutException timedOut) {
        // The result may have arrived in the meantime. Otherwise the call below throws again.
        break;
      } finally {
        stopWaiting(handoff);
      }
    }
    return super.get(0, unit);
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return after(timeout, unit, () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return after(timeout, unit, () -> complete(value));
  }

  /** Keeps the callbacks off the JDK's only timer thread, where one could delay all timeouts. */
  @SuppressForbidden("the application has chosen the JDK's timer")
  private CompletableFuture<T> after(long timeout, TimeUnit unit, Runnable completion) {
    CompletableFuture<Runnable> timer = new CompletableFuture<>();
    var unused =
        timer
            .completeOnTimeout(() -> executor.execute(completion), timeout, unit)
            .thenAccept(Runnable::run);
    whenDone(() -> timer.complete(() -> {}));
    return this;
  }

  /**
   * Returns a new handoff for the current thread, or null if this future is done. The JDK would let
   * a thread that waits for this future itself run the callbacks of other requests.
   */
  private @Nullable CompletableFuture<Runnable> startWaiting() {
    if (tells != null) {
      joined = true;
    }
    if (isDone()) {
      return null;
    }
    InlineLane.beforeBlocking();
    CompletableFuture<Runnable> handoff = new Handoff();
    Set<CompletableFuture<Runnable>> all;
    boolean first;
    synchronized (this) {
      first = waiters == null;
      if (waiters == null) {
        waiters = ConcurrentHashMap.newKeySet();
      }
      all = waiters;
      all.removeIf(CompletableFuture::isDone);
      all.add(handoff);
    }
    if (first) {
      whenDone(() -> all.forEach(each -> each.complete(() -> {})));
    }
    return isDone() ? null : handoff;
  }

  /** Closes the handoff, and runs a completion that raced with a timeout or an interrupt. */
  private static void stopWaiting(CompletableFuture<Runnable> handoff) {
    handoff.complete(() -> {});
    handoff.getNow(() -> {}).run();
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
    return new MeshFuture<>(executor, continuation);
  }
}
