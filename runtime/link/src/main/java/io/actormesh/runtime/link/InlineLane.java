package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the short tasks of one source, such as a service, on the thread of the event loop that has
 * caused them. This saves the two thread handoffs to a pool and back, which cost more than such a
 * task. All other tasks go to a pool. A task may block, because a {@link HandoverLoop} then
 * continues on another thread. This class is thread-safe.
 */
public final class InlineLane {

  /** The time after which a task that handles a batch should end, so that it stays eligible. */
  public static final Duration TIME_SLICE = Duration.ofNanos(InlineEligibility.MAX_TASK_NANOS / 2);

  private final InlineEligibility eligibility = new InlineEligibility();

  /** Runs a task on the current event loop's thread after its reads, or else on the pool. */
  public void execute(Runnable action, Executor pool) {
    Task task = new Task(eligibility, action, pool);
    InlineTasks loop = LoopThreads.inlineTasks();
    if (loop == null || !loop.offer(task)) {
      pool.execute(task);
    }
  }

  /** Hands the event loop over immediately if the current thread runs one of its inline tasks. */
  public static void beforeBlocking() {
    InlineTasks loop = LoopThreads.inlineTasks();
    if (loop != null) {
      loop.beforeBlocking();
    }
  }

  /** A task that records its run time on whichever thread runs it. */
  static final class Task implements Runnable {

    private static final Ticker TICKER = Ticker.system();

    final InlineEligibility source;
    final Runnable action;
    final Executor pool;

    /** The thread and the start time of an inline run, which {@link InlineTasks} publishes. */
    @Nullable Thread thread;

    long startNanos;

    /** The run time with which this task counts in the queue of a loop. */
    long expectedNanos;

    // Only the StallWatch uses these two fields.
    @Nullable ThreadActivity activity;
    @Nullable StallEvidence evidence;

    private Task(InlineEligibility source, Runnable action, Executor pool) {
      this.source = source;
      this.action = action;
      this.pool = pool;
    }

    @Override
    public void run() {
      long start = TICKER.nowNanos();
      action.run();
      source.recordRun(start, TICKER.nowNanos());
    }
  }
}
