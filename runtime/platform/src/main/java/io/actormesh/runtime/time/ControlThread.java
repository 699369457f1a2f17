package io.actormesh.runtime.time;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * One thread that runs the tasks of all control plane dispatchers while they are few and short.
 *
 * <p>A heartbeat passes six actors on three dispatchers, and each step would wake one or two
 * threads. On this thread, the steps share one wake-up. The dispatchers' own pools get all tasks
 * beyond {@link #TASKS_PER_PERIOD}, and all tasks once this thread has been busy for {@link
 * #MAX_BUSY_NANOS}. A task that blocks thus delays the others by at most one {@link #PERIOD} more.
 * This class is thread-safe.
 */
final class ControlThread {

  /** The interval at which the owner must call {@link #renew}. */
  static final Duration PERIOD = TimerGrid.BEAT;

  static final int TASKS_PER_PERIOD = 625;
  static final long MAX_BUSY_NANOS = Duration.ofMillis(10).toNanos();

  private static final long IDLE = Long.MIN_VALUE;

  private record Task(Runnable action, Executor pool) {}

  private final Ticker ticker;
  private final Thread thread;
  private final Queue<Task> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger budget = new AtomicInteger();
  private volatile long busySinceNanos = IDLE;
  private volatile boolean closed;
  private boolean started;

  /** Creates an instance that passes all tasks to their pools until the first {@link #renew}. */
  ControlThread(ThreadFactory threads, Ticker ticker) {
    this.ticker = ticker;
    this.thread = threads.newThread(this::run);
  }

  /** Runs a task on this thread, or else on its pool. */
  void execute(Runnable action, Executor pool) {
    if (budget.get() <= 0 || moveToPoolsIfBusy() || budget.getAndDecrement() <= 0) {
      pool.execute(action);
      return;
    }
    queue.add(new Task(action, pool));
    if (closed) {
      moveToPools();
    } else if (!Thread.currentThread().equals(thread)) {
      LockSupport.unpark(thread);
    }
  }

  /** Starts the next period. Only one thread may call this method. */
  void renew() {
    if (!started) {
      thread.start();
      started = true;
    }
    budget.set(moveToPoolsIfBusy() ? 0 : TASKS_PER_PERIOD);
  }

  /** Passes the queued and all later tasks to their pools, and lets the thread end. */
  void close() {
    closed = true;
    budget.set(0);
    moveToPools();
    LockSupport.unpark(thread);
  }

  private boolean moveToPoolsIfBusy() {
    long since = busySinceNanos;
    boolean busy = since != IDLE && ticker.nowNanos() - since > MAX_BUSY_NANOS;
    if (busy) {
      moveToPools();
    }
    return busy;
  }

  private void moveToPools() {
    for (Task task; (task = queue.poll()) != null; ) {
      try {
        task.pool().execute(task.action());
      } catch (RejectedExecutionException ignored) {
        // Pekko shuts a pool down only after all of its actors and tasks have ended.
      }
    }
  }

  private void run() {
    while (!closed) {
      busySinceNanos = ticker.nowNanos();
      for (Task task; (task = queue.poll()) != null; ) {
        try {
          task.action().run();
        } catch (Throwable fatal) {
          thread.getUncaughtExceptionHandler().uncaughtException(thread, fatal);
        }
        // An interrupt that was meant for this task must not reach the next one.
        var unused = Thread.interrupted();
      }
      busySinceNanos = IDLE;
      // A task that waited for a lock may have consumed the wake-up from close.
      if (!closed) {
        LockSupport.park(this);
        var unused = Thread.interrupted();
      }
    }
  }
}
