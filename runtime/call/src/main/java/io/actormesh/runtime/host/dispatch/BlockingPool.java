package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The thread pool of one service with {@code execution = blocking}. Threads start on demand and end
 * after a minute without work, or after a second if they are virtual. An actor occupies at most one
 * entry in the task queue, because calls wait in the host's bounded queue. This class is
 * thread-safe.
 */
public final class BlockingPool extends BorrowedExecutor {

  /** The name of the pool's size in the configuration and in metrics. */
  public static final String THREADS = "blocking-threads";

  /** The maximum number of stuck threads that a pool replaces. */
  public static final int MAX_REPLACED_THREADS = 256;

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(BlockingPool.class);

  private final String service;
  private final int configuredThreads;
  private final ThreadPoolExecutor executor;
  private final Executor probeExecutor = this::probe;

  private BlockingPool(String service, ThreadPoolExecutor executor) {
    this.service = service;
    this.configuredThreads = executor.getMaximumPoolSize();
    this.executor = executor;
  }

  /**
   * Creates a pool without starting a thread.
   *
   * @param threads the value of {@code blocking-threads}
   * @param factory Pekko's thread factory, which sets the class loader and the handler for fatal
   *     errors
   */
  static BlockingPool create(String service, int threads, ThreadFactory factory) {
    if (threads != ServicePolicy.VIRTUAL_THREADS) {
      return new BlockingPool(service, platformExecutor(threads, named(service, factory)));
    }
    Optional<ThreadFactory> virtual = VirtualThreads.factory(factory);
    if (virtual.isPresent()) {
      return new BlockingPool(service, virtualExecutor(named(service, virtual.get())));
    }
    LOG.warn(
        "Service {} has blocking-threads = virtual, which needs Java 21 or later. It uses {}"
            + " platform threads, because this node runs on Java {}",
        service,
        ServicePolicy.DEFAULT_BLOCKING_THREADS,
        Runtime.version().feature());
    return create(service, ServicePolicy.DEFAULT_BLOCKING_THREADS, factory);
  }

  private static ThreadPoolExecutor platformExecutor(int threads, ThreadFactory factory) {
    // In JDK 17, a timed poll of LinkedTransferQueue can miss its timeout (JDK-8301341), which
    // keeps idle threads alive.
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(
            threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), factory);
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  /**
   * Returns an executor that never queues a task. It reuses a thread for up to a second, because a
   * thread per task would recreate the thread-local state of the call path for every message.
   */
  private static ThreadPoolExecutor virtualExecutor(ThreadFactory factory) {
    return new ThreadPoolExecutor(
        0, ServicePolicy.VIRTUAL_THREADS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
  }

  private static ThreadFactory named(String service, ThreadFactory factory) {
    AtomicLong sequence = new AtomicLong();
    return task -> {
      Thread thread = factory.newThread(task);
      thread.setName("actormesh-blocking-" + service + "-" + sequence.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Returns whether the pool uses virtual threads, whose number has no limit. */
  public boolean isVirtual() {
    return configuredThreads == ServicePolicy.VIRTUAL_THREADS;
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
    if (isVirtual()) {
      return;
    }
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
   * Returns an executor for starvation probes. It runs a probe on the calling thread unless the
   * pool could be starved, so that monitoring neither starts threads nor keeps them alive.
   */
  public Executor probeExecutor() {
    return probeExecutor;
  }

  private void probe(Runnable task) {
    // A single virtual thread can occupy a carrier thread, by computing or by being pinned.
    if (busyThreads() < (isVirtual() ? 1 : threads())) {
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
