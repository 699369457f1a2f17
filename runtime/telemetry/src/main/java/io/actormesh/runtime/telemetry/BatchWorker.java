package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts records from any thread without blocking, and writes them in batches on a dedicated
 * thread. If the queue is full, new records are dropped and counted.
 *
 * @param <T> the type of the records
 */
public final class BatchWorker<T> {

  private static final Logger LOG = LoggerFactory.getLogger(BatchWorker.class);

  /**
   * The queue and batch limits of a worker.
   *
   * @param capacity the maximum number of queued records
   * @param batchSize the maximum number of records per batch. A full batch is written immediately
   * @param maxDelay the maximum time that a record waits for its batch to fill
   */
  public record Limits(int capacity, int batchSize, Duration maxDelay) {}

  private final Limits limits;
  private final OutputStats stats;
  private final Consumer<List<T>> sink;
  private final Runnable onClose;
  private final Queue<T> queue = new ConcurrentLinkedQueue<>();
  private final Queue<CompletableFuture<Void>> flushes = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final CompletableFuture<Void> terminated = new CompletableFuture<>();
  private final Thread thread;
  private volatile boolean closing;

  private BatchWorker(
      String name, Limits limits, OutputStats stats, Consumer<List<T>> sink, Runnable onClose) {
    this.limits = limits;
    this.stats = stats;
    this.sink = sink;
    this.onClose = onClose;
    this.thread = Threads.daemon(name, this::run);
  }

  /**
   * Creates and starts a worker.
   *
   * @param sink consumes each batch on the worker thread. Exceptions that it throws are logged
   * @param onClose runs on the worker thread after the last batch
   */
  public static <T> BatchWorker<T> start(
      String name, Limits limits, OutputStats stats, Consumer<List<T>> sink, Runnable onClose) {
    BatchWorker<T> worker = new BatchWorker<>(name, limits, stats, sink, onClose);
    worker.thread.start();
    return worker;
  }

  /**
   * Enqueues a record. The record is dropped and counted if the queue is full or the worker is
   * closed.
   */
  public void offer(T item) {
    if (closing || size.get() >= limits.capacity()) {
      stats.dropped();
      return;
    }
    int newSize = size.incrementAndGet();
    queue.add(item);
    if (newSize == limits.batchSize()) {
      LockSupport.unpark(thread);
    }
  }

  /**
   * Returns a stage that completes when all previously offered records have been passed to the
   * sink, or when the timeout expires.
   */
  public CompletionStage<Void> flush(Duration timeout) {
    CompletableFuture<Void> flushed = new CompletableFuture<>();
    flushes.add(flushed);
    LockSupport.unpark(thread);
    if (terminated.isDone()) {
      flushed.complete(null);
    }
    return Timers.system().completeOnTimeout(flushed, null, timeout);
  }

  /**
   * Stops accepting records. The returned stage completes when all queued records have been passed
   * to the sink, or when the timeout expires.
   */
  public CompletionStage<Void> close(Duration timeout) {
    closing = true;
    LockSupport.unpark(thread);
    return Timers.system().completeOnTimeout(terminated.copy(), null, timeout);
  }

  private void run() {
    try {
      while (!closing) {
        if (flushes.isEmpty() && size.get() < limits.batchSize()) {
          LockSupport.parkNanos(this, limits.maxDelay().toNanos());
        }
        writeAll();
      }
      writeAll();
    } finally {
      terminated.complete(null);
      completeFlushes(Integer.MAX_VALUE);
      onClose.run();
    }
  }

  private void writeAll() {
    int pendingFlushes = flushes.size();
    List<T> batch = nextBatch();
    while (!batch.isEmpty()) {
      write(batch);
      batch = nextBatch();
    }
    completeFlushes(pendingFlushes);
  }

  private void completeFlushes(int maxCount) {
    CompletableFuture<Void> next;
    for (int i = 0; i < maxCount && (next = flushes.poll()) != null; i++) {
      next.complete(null);
    }
  }

  private List<T> nextBatch() {
    List<T> batch = new ArrayList<>();
    for (T next; batch.size() < limits.batchSize() && (next = queue.poll()) != null; ) {
      batch.add(next);
      size.decrementAndGet();
    }
    return batch;
  }

  private void write(List<T> batch) {
    try {
      sink.accept(batch);
    } catch (RuntimeException e) {
      stats.failed(batch.size());
      LOG.warn(
          "Failed to write a batch of {} records on thread {}", batch.size(), thread.getName(), e);
    }
  }
}
