package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.DeferredWrites;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actors of a keyed service on the shared pool, batching many actors into one pool task.
 * Otherwise the pool would need a task and a thread wake-up for each actor, which costs more than a
 * short handler.
 *
 * <p>Queueing an actor normally submits a pool task, unless one is already pending. As an
 * optimization, a small number of actors may instead wait for a task that is already running,
 * provided that recent actors were fast and that a {@link #check} is scheduled. The replies of
 * those actors are deferred and written together. If an actor blocks, both the queued actors and
 * the deferred replies are delayed until that check.
 */
public final class KeyExecutor extends BorrowedExecutor {

  /** The time slice of one pool task, after which it yields the thread to other services. */
  private static final long TIME_SLICE_NANOS = 500_000;

  /**
   * The approximate cost of waking a thread. Actors that run longer than this are considered slow.
   */
  private static final long SLOW_NANOS = 20_000;

  /**
   * The approximate number of actor runs that the moving average of the run time covers. With a
   * small window, a single thread preemption would make the actors appear slow.
   */
  private static final int MEAN_WINDOW_SIZE = 1024;

  private static final ThreadLocal<@Nullable Run> CURRENT_RUN = new ThreadLocal<>();

  private final Executor pool;
  private final Ticker ticker;
  private final BooleanSupplier checkScheduled;
  private final Queue<Runnable> queuedActors = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queuedCount = new AtomicInteger();
  private final AtomicBoolean submitted = new AtomicBoolean();
  private final DeferredWrites replies =
      new DeferredWrites(() -> !queuedActors.isEmpty() && mayWait());

  /** The running task that queued actors may wait for, or null if there is none. */
  private final AtomicReference<@Nullable Run> activeRun = new AtomicReference<>();

  /**
   * The moving average of an actor's run time. It is an estimate, because tasks that finish
   * concurrently may overwrite each other's updates.
   */
  private volatile long meanNanos = SLOW_NANOS;

  /**
   * Creates an executor that runs actors on the given pool.
   *
   * @param checkScheduled returns whether {@link #check} will be called within a few milliseconds;
   *     after the result changes to false, {@code check} must be called once more
   */
  public KeyExecutor(Executor pool, Ticker ticker, BooleanSupplier checkScheduled) {
    this.checkScheduled = checkScheduled;
    this.pool = pool;
    this.ticker = ticker;
  }

  /**
   * Sends a message without waking a thread for the receiving actor, which runs on the current
   * thread after the sending actor has returned. The sending actor must therefore not block.
   */
  public static void sendWithoutWaking(Runnable send) {
    Run run = CURRENT_RUN.get();
    if (run == null) {
      send.run();
      return;
    }
    run.suppressWakeUp = true;
    try {
      send.run();
    } finally {
      run.suppressWakeUp = false;
    }
  }

  @Override
  public void execute(Runnable actor) {
    queuedCount.incrementAndGet();
    queuedActors.add(actor);
    Run run = CURRENT_RUN.get();
    if (run == null || !run.suppressWakeUp) {
      submitIfNeeded();
    }
  }

  /**
   * Flushes deferred replies, and submits a new task if actors are waiting for a task that has
   * exceeded its time slice.
   */
  public void check() {
    replies.flush();
    Run run = activeRun.get();
    if (run != null
        && ticker.nowNanos() - run.startNanos > TIME_SLICE_NANOS
        && activeRun.compareAndSet(run, null)) {
      // The running task appears to be blocked, and the queued actors are likely to block as well.
      // Treat them as slow, so that they do not wait for each other.
      meanNanos = Math.max(meanNanos, SLOW_NANOS);
    }
    submitIfNeeded();
  }

  /**
   * Submits a pool task if actors are queued and may not wait for a running task. This method must
   * be called after every change to the fields that it reads, so that at least one of two racing
   * threads sees both changes.
   */
  private void submitIfNeeded() {
    if (!submitted.get()
        && !queuedActors.isEmpty()
        && !mayWait()
        && submitted.compareAndSet(false, true)) {
      pool.execute(() -> new Run().run());
    }
  }

  private boolean mayWait() {
    long mean = meanNanos;
    return checkScheduled.getAsBoolean()
        && activeRun.get() != null
        && mean < SLOW_NANOS
        && queuedCount.get() * mean < TIME_SLICE_NANOS;
  }

  /** A running pool task, which runs queued actors until its time slice is used up. */
  private final class Run {

    final long startNanos = ticker.nowNanos();
    boolean suppressWakeUp;

    void run() {
      activeRun.set(this);
      submitted.set(false);
      CURRENT_RUN.set(this);
      replies.begin();
      try {
        runActors();
      } finally {
        replies.end();
        CURRENT_RUN.set(null);
        activeRun.compareAndSet(this, null);
        submitIfNeeded();
      }
    }

    private void runActors() {
      long elapsedNanos = 0;
      int actorCount = 0;
      for (Runnable actor;
          elapsedNanos < TIME_SLICE_NANOS && (actor = queuedActors.poll()) != null;
          actorCount++) {
        queuedCount.decrementAndGet();
        submitIfNeeded();
        actor.run();
        elapsedNanos = ticker.nowNanos() - startNanos;
      }
      if (actorCount > 0) {
        meanNanos = (meanNanos * MEAN_WINDOW_SIZE + elapsedNanos) / (MEAN_WINDOW_SIZE + actorCount);
      }
    }
  }
}
