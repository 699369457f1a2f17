package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pool of one service with {@code execution = blocking}. Threads start on demand and end
 * after a minute without work. An actor occupies at most one entry in the task queue, because calls
 * wait in the host's bounded queue. This class is thread-safe.
 */
public final class BlockingPool extends BorrowedExecutor {

  /** The name of the pool's size in the configuration and in metrics. */
  public static final String THREADS = "blocking-threads";

  /** The maximum number of stuck threads that a pool replaces. */
  static final int MAX_REPLACED_THREADS = 256;

  private final String service;
  private final int configuredThreads;
  private final ThreadPoolExecutor executor;
  private final Executor probeExecutor = this::probe;

  /**
   * Creates a pool without starting a thread.
   *
   * @param factory Pekko's thread factory, which sets the class loader and the handler for fatal
   *     errors
   */
  BlockingPool(String service, int threads, ThreadFactory factory) {
    this.service = service;
    this.configuredThreads = threads;
    AtomicInteger sequence = new AtomicInteger();
    this.executor =
        new ThreadPoolExecutor(
            threads,
            threads,
            1,
            TimeUnit.MINUTES,
            // In JDK 17, a timed poll of LinkedTransferQueue can miss its timeout (JDK-8301341),
            // which keeps idle threads alive.
            new LinkedBlockingQueue<>(),
            task -> {
              Thread thread = factory.newThread(task);
              thread.setName("actormesh-blocking-" + service + "-" + sequence.incrementAndGet());
              thread.setDaemon(true);
              return thread;
            });
    executor.allowCoreThreadTimeOut(true);
  }

  public String service() {
    return service;
  }

  /** Returns the value of {@code blocking-threads}. */
  public int configuredThreads() {
    return configuredThreads;
  }

  /** Sizes the pool so that its stuck threads do not count toward {@code blocking-threads}. */
  synchronized void setStuckThreads(int stuck) {
    int size = configuredThreads + Math.min(stuck, MAX_REPLACED_THREADS);
    // The core size must never exceed the maximum size.
    if (size > threads()) {
      executor.setMaximumPoolSize(size);
      executor.setCorePoolSize(size);
    } else if (size < threads()) {
      executor.setCorePoolSize(size);
      executor.setMaximumPoolSize(size);
    }
  }

  /** Returns the maximum number of threads, including the replacements for stuck ones. */
  public int threads() {
    return executor.getMaximumPoolSize();
  }

  /** Returns the number of threads that are running a task. */
  public int busyThreads() {
    return executor.getActiveCount();
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(task);
  }

  /**
   * Returns an executor for starvation probes. It runs a probe on the calling thread unless all
   * threads are busy, so that monitoring neither starts threads nor keeps them alive.
   */
  public Executor probeExecutor() {
    return probeExecutor;
  }

  private void probe(Runnable task) {
    if (busyThreads() < threads()) {
      task.run();
    } else {
      execute(task);
    }
  }

  /**
   * Ends each thread as soon as it is idle. Tasks are not rejected, because Pekko and the service's
   * remaining futures may still submit some after its actors have stopped.
   */
  void releaseThreads() {
    executor.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
  }
}
