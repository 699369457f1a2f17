package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.BatchWindow;
import io.actormesh.runtime.link.DeferredWakeUps;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A queue that completes futures in batches on the mesh's threads, so that the replies from one
 * network read require few thread hand-offs.
 *
 * <p>An application callback may block, and may even wait for another mesh call. A worker that is
 * running a callback is therefore treated as unavailable. Whenever the queue is not empty and no
 * worker is available, another worker is started, up to a maximum.
 *
 * <p>As an exception, one worker runs a burst of replies alone while a {@link BatchWindow} is open.
 * If one of these callbacks blocks, the others wait until the window times out.
 */
final class Completions {

  /**
   * The age at which any event loop closes the window. The window is still open at that age only if
   * the event loop with its timer is blocked.
   */
  private static final long OVERDUE_NANOS = 5_000_000;

  private final Executor callbacks;
  private final Executor workerExecutor;
  private final int maxWorkers;
  private final AtomicInteger allWorkers;
  private final Ticker ticker;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final BatchWindow window = new BatchWindow(this::ensureWorkerIfQueued);
  private final Runnable startBurst = this::startBurst;

  private volatile long burstNanos;

  /** The methods {@link #addReply} and {@link #add} as executors. */
  final Executor replies = this::addReply;

  final Executor others = this::add;

  /** The number of workers that have been submitted and have not finished. */
  private final AtomicInteger workers = new AtomicInteger();

  /**
   * The number of available workers, which are the workers that are not running an application
   * callback and are about to poll the queue.
   */
  private final AtomicInteger availableWorkers = new AtomicInteger();

  /**
   * Creates a completion queue.
   *
   * @param callbacks the default executor for the asynchronous methods of the futures
   * @param workerExecutor the executor for the workers, which must start each task immediately
   *     while fewer than {@code maxWorkers} are running
   * @param maxWorkers the approximate maximum number of concurrent workers
   * @param allWorkers the number of workers of all queues. Of twice {@code maxWorkers}, a queue may
   *     use as many as remain free, and always one
   */
  Completions(
      Executor callbacks,
      Executor workerExecutor,
      int maxWorkers,
      AtomicInteger allWorkers,
      Ticker ticker) {
    this.allWorkers = allWorkers;
    this.ticker = ticker;
    this.callbacks = callbacks;
    this.workerExecutor = workerExecutor;
    this.maxWorkers = maxWorkers;
  }

  /** Returns the default executor for the asynchronous methods of the futures. */
  Executor executor() {
    return callbacks;
  }

  int workers() {
    return workers.get();
  }

  void add(Runnable completion) {
    queue.add(completion);
    ensureWorkerAvailable();
  }

  /**
   * Adds the completion for a reply from another node. An event loop first adds the other replies
   * that it has read, so that a burst wakes only one worker.
   */
  void addReply(Runnable completion) {
    queue.add(completion);
    DeferredWakeUps.submit(startBurst, ticker.nowNanos());
  }

  private void startBurst() {
    long now = ticker.nowNanos();
    if (now - burstNanos > OVERDUE_NANOS) {
      window.close();
    }
    // If the window is open, either its worker or its timeout takes care of the new completions.
    if (!window.isOpen()) {
      burstNanos = now;
      window.openFor(countQueued(BatchWindow.MIN_TASKS));
      ensureWorkerIfQueued();
    }
  }

  /** Ends the current burst. An event loop that shuts down discards the window's timer. */
  void endBurst() {
    window.close();
    ensureWorkerIfQueued();
  }

  private int countQueued(int max) {
    int count = 0;
    for (Iterator<Runnable> queued = queue.iterator(); count < max && queued.hasNext(); count++) {
      queued.next();
    }
    return count;
  }

  private void ensureWorkerIfQueued() {
    if (!queue.isEmpty()) {
      ensureWorkerAvailable();
    }
  }

  private void ensureWorkerAvailable() {
    if (availableWorkers.get() == 0
        && workers.get() < Math.max(1, 2 * maxWorkers - allWorkers.get())
        && availableWorkers.compareAndSet(0, 1)) {
      workers.incrementAndGet();
      allWorkers.incrementAndGet();
      startWorker();
    }
  }

  private void startWorker() {
    try {
      workerExecutor.execute(this::run);
    } catch (RejectedExecutionException e) {
      // The executor rejects tasks after the node has stopped. The futures of failed calls must
      // still be completed, so the worker runs on the current thread.
      run();
    }
  }

  private void run() {
    long startNanos = ticker.nowNanos();
    long count = 0;
    window.enter();
    try {
      for (Runnable next; (next = queue.poll()) != null; count++) {
        complete(next);
      }
    } finally {
      window.leave();
      if (count > 0) {
        window.recordRunTime(ticker.nowNanos() - startNanos, count);
      }
      allWorkers.decrementAndGet();
      workers.decrementAndGet();
      availableWorkers.decrementAndGet();
      window.close();
      ensureWorkerIfQueued();
    }
  }

  private void complete(Runnable completion) {
    markUnavailable();
    try {
      completion.run();
    } finally {
      availableWorkers.incrementAndGet();
    }
  }

  /**
   * Marks the current worker as unavailable. Starts another worker if completions are queued and no
   * worker remains available, unless the window is open.
   */
  private void markUnavailable() {
    availableWorkers.decrementAndGet();
    if (!window.isOpen()) {
      ensureWorkerIfQueued();
    }
  }
}
