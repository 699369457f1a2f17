package io.actormesh.runtime.host.dispatch;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/**
 * One service's access to the {@link ServicePool}, which counts the replaced threads that the
 * service holds. A service may hold as many of the spare threads as remain free: half of them if it
 * is alone, and a third each if there are two. Beyond that, its tasks wait here without a thread,
 * so no service can use up the spare threads. This class is thread-safe.
 */
final class PoolLane extends BorrowedExecutor {
  static final int SPARE_THREADS = 512;

  /**
   * The number of long computations per core that a service may run. More of them would only take
   * CPU time from the heartbeats and from the other services.
   */
  static final int COMPUTATIONS_PER_CORE = 4;

  private final Executor pool;
  private final AtomicInteger heldByAll;

  // The following fields are written only under this object's lock.
  private final Queue<Task> waiting = new ArrayDeque<>();
  private volatile int held;
  private volatile int computing;

  /** The stuck threads that have been subtracted from the held ones. */
  private int stuck;

  /**
   * Creates a lane.
   *
   * @param heldByAll the number of replaced threads, which all lanes of the pool share
   */
  PoolLane(Executor pool, AtomicInteger heldByAll) {
    this.pool = pool;
    this.heldByAll = heldByAll;
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(new Task(this, task));
  }

  /** Returns whether a task may start. If not, the task is resubmitted when a thread returns. */
  boolean tryStart(Task task, int cores) {
    if (held == 0 && computing == 0) {
      return true;
    }
    synchronized (this) {
      boolean withinShare =
          (held <= 0 || held < SPARE_THREADS - heldByAll.get())
              && computing < COMPUTATIONS_PER_CORE * cores;
      if (!withinShare) {
        waiting.add(task);
      }
      return withinShare;
    }
  }

  /** Returns whether tasks wait because the service has used up its share. */
  synchronized boolean hasWaitingTasks() {
    return !waiting.isEmpty();
  }

  private synchronized void count(int change, boolean blocked) {
    held = held + change;
    computing = computing + (blocked ? 0 : change);
    heldByAll.addAndGet(change);
  }

  /** Exempts the service's stuck threads from its share, as a {@link BlockingPool} does. */
  void setStuckThreads(int threads) {
    synchronized (this) {
      int exempt = Math.min(Math.min(threads, BlockingPool.MAX_REPLACED_THREADS), held + stuck);
      if (exempt == stuck) {
        return;
      }
      count(stuck - exempt, true);
      stuck = exempt;
    }
    resume();
  }

  private void release(boolean blocked) {
    count(-1, blocked);
    resume();
  }

  private void resume() {
    List<Task> resumed;
    synchronized (this) {
      // All tasks are resubmitted, because those that do not block release no further thread.
      resumed = List.copyOf(waiting);
      waiting.clear();
    }
    resumed.forEach(pool::execute);
  }

  /** A task of a lane. Its worker and the pool's sampler race to finish or to replace it. */
  static final class Task implements Runnable {
    private static final int RUNNING = 0;
    private static final int FINISHED = 1;
    private static final int BLOCKED = 2;
    private static final int COMPUTING = 3;
    private static final AtomicIntegerFieldUpdater<Task> STATE =
        AtomicIntegerFieldUpdater.newUpdater(Task.class, "state");

    final PoolLane lane;
    private final Runnable action;
    private volatile int state;

    /** The time for which samples have found this task running. Only the sampler uses it. */
    long sampledNanos;

    Task(PoolLane lane, Runnable action) {
      this.lane = lane;
      this.action = action;
    }

    @Override
    public void run() {
      action.run();
    }

    boolean isReplaced() {
      return state >= BLOCKED;
    }

    /** Charges this task's thread to its lane. Returns false if the task has already finished. */
    boolean tryReplace(boolean blocked) {
      // The lock keeps the worker from releasing the thread before it has been counted.
      synchronized (lane) {
        boolean replaced = STATE.compareAndSet(this, RUNNING, blocked ? BLOCKED : COMPUTING);
        if (replaced) {
          lane.count(1, blocked);
        }
        return replaced;
      }
    }

    /** Records the end of this task, and returns whether its thread had been replaced. */
    boolean finish() {
      int previous = STATE.getAndSet(this, FINISHED);
      if (previous != RUNNING) {
        lane.release(previous == BLOCKED);
      }
      return previous != RUNNING;
    }
  }
}
