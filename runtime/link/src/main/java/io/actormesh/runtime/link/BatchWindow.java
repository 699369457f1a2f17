package io.actormesh.runtime.link;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A period of at most 0.5 ms during which a thread runs a burst of short handlers or callbacks. The
 * replies and calls that they send are written together when the window closes, which takes one
 * wake-up and one system call per connection.
 *
 * <p>The event loop that read the burst opens the window, and the thread that runs the burst closes
 * it. If a task is slow or blocks, a timer on the event loop closes the window instead, so the
 * delay does not depend on the task. No window opens for fewer than four tasks, or while tasks take
 * 20 µs or more on average. This class is thread-safe.
 */
public final class BatchWindow {

  /** The smallest burst that saves more than the timer costs. */
  public static final int MIN_TASKS = 4;

  private static final long TIMEOUT_NANOS = 500_000;

  /** The approximate cost of waking a thread. Tasks that run longer are considered slow. */
  private static final long SLOW_NANOS = 20_000;

  /**
   * The approximate number of tasks that the moving average of the run time covers. With a small
   * number, a single thread preemption would make the tasks appear slow.
   */
  private static final int MEAN_WINDOW_SIZE = 1024;

  private final Runnable onTimeout;
  private final DeferredWrites writes = DeferredWrites.ofRepliesAndCalls(this::isOpen);

  /** The timer of the open window, or null if the window is closed. */
  private final AtomicReference<@Nullable Timer> timer = new AtomicReference<>();

  /** The moving average of a task's run time. Concurrent updates may overwrite each other. */
  private final AtomicLong meanNanos = new AtomicLong(SLOW_NANOS);

  /**
   * Creates a closed window.
   *
   * @param onTimeout runs on the event loop after the timer has closed the window
   */
  public BatchWindow(Runnable onTimeout) {
    this.onTimeout = onTimeout;
  }

  /**
   * Opens the window for a burst, unless the burst is small, recent tasks were slow, or the current
   * thread is not an event loop.
   */
  public void openFor(int tasks) {
    if (tasks < MIN_TASKS || meanNanos.getOpaque() >= SLOW_NANOS || isOpen()) {
      return;
    }
    EventLoop loop = LoopThreads.current();
    if (loop == null || loop.isShuttingDown()) {
      return;
    }
    Timer started = new Timer();
    try {
      // The timer cannot fire before it is published, because it runs on the current thread.
      started.future = loop.schedule(started, TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException shutDown) {
      return;
    }
    if (!timer.compareAndSet(null, started)) {
      started.cancel();
    }
  }

  public boolean isOpen() {
    return timer.get() != null;
  }

  /** Defers the writes of the current thread whenever the window is open, until {@link #leave}. */
  public void enter() {
    writes.begin();
  }

  /** Stops deferring the writes of the current thread. Earlier writes remain deferred. */
  public void leave() {
    writes.pause();
  }

  /** Closes the window and runs the deferred writes. */
  public void close() {
    Timer pending = isOpen() ? timer.getAndSet(null) : null;
    if (pending != null) {
      pending.cancel();
      writes.flush();
    }
  }

  /**
   * Records the total run time of a number of tasks. An outlier, such as a GC pause or a thread
   * preemption, counts only up to the timeout, because it cannot delay a write for longer.
   */
  public void recordRunTime(long nanos, long tasks) {
    long sample = Math.min(nanos, TIMEOUT_NANOS + tasks * SLOW_NANOS);
    long mean = meanNanos.getOpaque();
    meanNanos.setOpaque((mean * MEAN_WINDOW_SIZE + sample) / (MEAN_WINDOW_SIZE + tasks));
  }

  private final class Timer implements Runnable {

    private @Nullable Future<?> future;

    @Override
    public void run() {
      if (timer.compareAndSet(this, null)) {
        writes.flush();
        onTimeout.run();
      }
    }

    void cancel() {
      try {
        if (future != null) {
          future.cancel(false);
        }
      } catch (RejectedExecutionException ignored) {
        // The event loop has terminated and has already discarded its timers.
      }
    }
  }
}
