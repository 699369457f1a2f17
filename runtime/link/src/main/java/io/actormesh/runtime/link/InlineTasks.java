package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.netty.util.internal.PlatformDependent;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The inline tasks of one {@link HandoverLoop}, and the ownership of that loop. No thread owns the
 * loop while a task runs. Afterward, the thread that removes the task from {@link #running} owns
 * it, which is the task's thread or its successor.
 */
final class InlineTasks {

  /** The time after which the loop polls before it continues with the remaining tasks. */
  private static final long MAX_ROUND_NANOS = InlineEligibility.MAX_TASK_NANOS;

  /** The number of rounds without an empty queue after which the tasks go to their pools. */
  private static final int MAX_BUSY_ROUNDS = 8;

  private static final Ticker TICKER = Ticker.system();

  /** The operations on the event loop. */
  interface Loop {
    boolean isShuttingDown();

    /** Makes the loop start another round. */
    void wakeUp();

    /** Starts a thread that continues the loop if {@code acquire} returns true on that thread. */
    void startSuccessor(BooleanSupplier acquire);
  }

  private final Loop loop;
  private final Runnable armWatch;
  private final Queue<InlineLane.Task> queue = PlatformDependent.newMpscQueue();
  private final AtomicReference<InlineLane.@Nullable Task> running = new AtomicReference<>();
  private volatile @Nullable Thread owner;

  /** The expected run time of the queued tasks. A race during a handover only distorts it. */
  private long expectedNanos;

  private int busyRounds;

  /**
   * Creates the tasks of a loop.
   *
   * @param armWatch ensures that {@link #running} is sampled soon
   */
  InlineTasks(Loop loop, Runnable armWatch) {
    this.loop = loop;
    this.armWatch = armWatch;
  }

  @Nullable Thread owner() {
    return owner;
  }

  /** Makes the current thread the owner, and moves the queued tasks to their pools. */
  void takeOwnership() {
    owner = Thread.currentThread();
    moveToPools();
  }

  private void moveToPools() {
    for (InlineLane.Task task; (task = queue.poll()) != null; ) {
      task.pool.execute(task);
    }
    expectedNanos = 0;
    busyRounds = 0;
  }

  InlineLane.@Nullable Task running() {
    return running.get();
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Queues a task if it would run soon. Only a thread of this loop may call this method. */
  boolean offer(InlineLane.Task task) {
    if (!task.source.permits(expectedNanos) || !isDriving() || loop.isShuttingDown()) {
      return false;
    }
    task.expectedNanos = task.source.meanNanos();
    expectedNanos += task.expectedNanos;
    queue.add(task);
    if (!isDriving()) {
      // The successor may have emptied the queue before the task was added.
      loop.wakeUp();
    }
    return true;
  }

  /** Returns whether the current thread owns the loop, or runs a task and has no successor. */
  private boolean isDriving() {
    InlineLane.Task task = running.get();
    return Thread.currentThread().equals(task == null ? owner : task.thread);
  }

  /**
   * Runs the queued tasks on the current thread, which must own the loop. The tasks that they cause
   * run there too, so a chain of local calls needs no other thread.
   *
   * @param loopTasks runs the loop's own tasks, which write the replies and calls of the inline
   *     tasks
   * @return false if a successor has taken over, so that this thread must not touch the loop again
   */
  boolean runRound(Runnable loopTasks) {
    long start = TICKER.nowNanos();
    for (long now = start; now - start <= MAX_ROUND_NANOS; now = TICKER.nowNanos()) {
      for (InlineLane.Task task;
          now - start <= MAX_ROUND_NANOS && (task = queue.poll()) != null; ) {
        expectedNanos -= task.expectedNanos;
        now = run(task, now);
        if (!reclaim(task, now)) {
          return false;
        }
      }
      loopTasks.run();
      if (queue.isEmpty()) {
        expectedNanos = 0;
        busyRounds = 0;
        return true;
      }
    }
    if (++busyRounds == MAX_BUSY_ROUNDS || loop.isShuttingDown()) {
      moveToPools();
    } else {
      loop.wakeUp();
    }
    return true;
  }

  /** Releases the loop, runs a task and returns its end time. */
  private long run(InlineLane.Task task, long startNanos) {
    Thread thread = Thread.currentThread();
    task.thread = thread;
    task.startNanos = startNanos;
    owner = null;
    running.set(task);
    armWatch.run();
    try {
      task.action.run();
    } catch (Throwable thrown) {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
    // An interrupt that was meant for this task must not reach the loop.
    var unused = Thread.interrupted();
    long endNanos = TICKER.nowNanos();
    task.source.recordRun(startNanos, endNanos);
    return endNanos;
  }

  /** Takes the loop back after a task, and returns false if a successor already has it. */
  private boolean reclaim(InlineLane.Task task, long nowNanos) {
    if (running.compareAndSet(task, null)) {
      owner = Thread.currentThread();
      return true;
    }
    // The lock orders this call after that of the successor.
    synchronized (task) {
      task.source.onStallEnded(nowNanos);
    }
    return false;
  }

  /** Starts a handover if the current thread runs a task and has no successor yet. */
  void beforeBlocking() {
    InlineLane.Task task = running.get();
    if (task != null && Thread.currentThread().equals(task.thread)) {
      handOver(task);
    }
  }

  /** Starts a thread that takes the loop over, unless the task has ended by then. */
  void handOver(InlineLane.Task task) {
    loop.startSuccessor(
        () -> {
          synchronized (task) {
            boolean acquired = running.compareAndSet(task, null);
            if (acquired) {
              task.source.onStallStarted();
            }
            return acquired;
          }
        });
  }
}
