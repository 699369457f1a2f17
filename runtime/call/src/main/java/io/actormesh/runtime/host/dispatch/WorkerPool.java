package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.time.Threads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Threads for tasks that may block. A task waits for another one only if the pool has reached its
 * maximum size. Only one thread is woken at a time, so that a burst of short tasks causes few
 * context switches. Threads end after a minute without work. Thread-safe.
 */
public final class WorkerPool implements Executor {
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean waking = new AtomicBoolean();
  private final ThreadPoolExecutor threads;

  public WorkerPool(String prefix, int maxThreads, ClassLoader classLoader) {
    AtomicInteger sequence = new AtomicInteger();
    threads =
        new ThreadPoolExecutor(
            0,
            maxThreads,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            task -> {
              String name = prefix + "-" + sequence.incrementAndGet();
              Thread thread = Threads.daemon(name, task);
              thread.setContextClassLoader(classLoader);
              return thread;
            });
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    wake();
  }

  private void wake() {
    if (waking.compareAndSet(false, true)) {
      boolean started = false;
      try {
        threads.execute(this::work);
        started = true;
      } catch (RejectedExecutionException closedOrFull) {
        // In a full pool, the next thread that ends its task takes this one.
        if (threads.isShutdown()) {
          tasks.clear();
        }
      } finally {
        if (!started) {
          waking.set(false);
        }
      }
    }
  }

  private void work() {
    waking.set(false);
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      if (!tasks.isEmpty()) {
        wake();
      }
      task.run();
      // A handler must not leave the interrupt flag set for the next task.
      var unusedFlag = Thread.interrupted();
    }
  }

  /** Discards further tasks. No thread is interrupted, because that closes an H2 database file. */
  public void close() {
    threads.shutdown();
  }
}
