package io.actormesh.state.journal;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An executor that runs short, non-blocking tasks on the thread that submits them. A task that
 * another task submits runs after it, so the stack does not grow. Tasks beyond {@link #MAX_TASKS}
 * go to a pool, so no thread keeps working for others. This class is thread-safe.
 */
final class CallerRunsExecutor extends AbstractExecutorService {

  /** The maximum number of tasks that one invocation of {@link #execute} runs. */
  static final int MAX_TASKS = 16;

  /** The tasks of one outermost invocation, which all executors share. */
  private static final class Run {
    final Queue<Runnable> queued = new ArrayDeque<>(2);
    int accepted = 1;
  }

  private static final ThreadLocal<@Nullable Run> CURRENT = new ThreadLocal<>();

  private final ExecutorService pool;
  private final BooleanSupplier enabled;

  /**
   * Creates an executor that owns the pool.
   *
   * @param enabled returns false while all tasks must go to the pool
   */
  CallerRunsExecutor(ExecutorService pool, BooleanSupplier enabled) {
    this.pool = pool;
    this.enabled = enabled;
  }

  @Override
  public void execute(Runnable task) {
    Run run = CURRENT.get();
    if (!enabled.getAsBoolean() || (run != null && run.accepted == MAX_TASKS)) {
      pool.execute(task);
    } else if (run == null) {
      runAll(task);
    } else {
      run.accepted++;
      run.queued.add(task);
    }
  }

  private static void runAll(Runnable first) {
    Run run = new Run();
    CURRENT.set(run);
    boolean interrupted = false;
    try {
      for (Runnable task = first; task != null; task = run.queued.poll()) {
        // An interrupt is meant for the submitter, and must not fail the work of another actor.
        interrupted |= Thread.interrupted();
        interrupted |= runInterruptibly(task);
      }
    } finally {
      CURRENT.set(null);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Runs a task, and returns whether it has consumed an interrupt, as a Pekko mailbox does. */
  private static boolean runInterruptibly(Runnable task) {
    try {
      task.run();
    } catch (Throwable thrown) {
      if (thrown instanceof InterruptedException) {
        return true;
      }
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
    return false;
  }

  @Override
  public void shutdown() {
    pool.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    return pool.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return pool.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(timeout, unit);
  }
}
