package io.actormesh.testkit;

import io.actormesh.runtime.host.dispatch.GatedPool;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An executor that delegates to another executor, and queues tasks while it is paused. Thread-safe.
 */
final class PausableExecutor extends AbstractExecutorService implements GatedPool {

  private final ExecutorService delegate;
  private final Queue<Runnable> queued = new ArrayDeque<>();
  private boolean paused;

  PausableExecutor(ExecutorService delegate, boolean paused) {
    this.delegate = delegate;
    this.paused = paused;
  }

  /** Starts queuing new tasks. Tasks that have already been passed to the delegate still run. */
  synchronized void pause() {
    paused = true;
  }

  /** Submits the queued tasks in order, and stops queuing new tasks. */
  void resume() {
    List<Runnable> submissions;
    synchronized (this) {
      paused = false;
      submissions = List.copyOf(queued);
      queued.clear();
    }
    // A target can take its own lock, and call this executor while it holds that lock.
    submissions.forEach(Runnable::run);
  }

  @Override
  public ExecutorService delegate() {
    return delegate;
  }

  @Override
  public void execute(Runnable task) {
    execute(task, delegate);
  }

  @Override
  public void execute(Runnable task, Executor target) {
    synchronized (this) {
      if (paused) {
        queued.add(() -> target.execute(task));
        return;
      }
    }
    target.execute(task);
  }

  @Override
  public void shutdown() {
    resume();
    delegate.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    return delegate.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return delegate.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return delegate.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return delegate.awaitTermination(timeout, unit);
  }
}
