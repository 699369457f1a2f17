package io.actormesh.runtime.node.system;

import io.actormesh.runtime.host.dispatch.ServicePool;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.time.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pools that complete the futures returned to applications. The JDK's common pool is not
 * used, because on a two-core machine {@code CompletableFuture} falls back to starting a new thread
 * for each task.
 *
 * <p>The completion pool runs a small number of tasks, each of which invokes many application
 * callbacks. Because a callback may block, this pool has no queue and starts a new thread whenever
 * all threads are busy. A fork-join pool would instead queue the task behind a blocked thread.
 *
 * <p>A separate {@link ServicePool} runs asynchronous stages, such as those created by {@code
 * thenApplyAsync}. They may be numerous and may compute, so they are queued, and blocked threads
 * are replaced.
 */
public final class CallbackExecutor {

  /**
   * The maximum number of threads that complete the futures of one service, including blocked
   * threads.
   */
  public static final int MAX_COMPLETION_THREADS = 256;

  private static final int MIN_THREADS = 2;

  private static final int KEEP_ALIVE_SECONDS = 30;

  private final ServicePool asyncPool;
  private final ExecutorService completions;

  CallbackExecutor(String node) {
    int threads = Math.max(MIN_THREADS, ResourceLimits.usableCores());
    AtomicInteger threadNumber = new AtomicInteger();
    asyncPool =
        new ServicePool(
            threads,
            task ->
                Threads.daemon(node + "-callback-step-" + threadNumber.getAndIncrement(), task));
    // The clients limit the number of their workers.
    completions =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            KEEP_ALIVE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> Threads.daemon(node + "-callback-" + threadNumber.getAndIncrement(), task));
  }

  /** Returns the executor for the asynchronous stages of futures. */
  public ServicePool executor() {
    return asyncPool;
  }

  /** Returns the executor that completes futures. Its callers must limit their concurrent tasks. */
  public Executor completions() {
    return completions;
  }

  void close() {
    asyncPool.shutdown();
    completions.shutdown();
  }
}
