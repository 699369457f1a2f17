package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.link.InlineLane;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;

/**
 * The executor of a service with {@code execution = auto}. It runs short tasks on the thread of the
 * event loop that has caused them, and all others on the shared pool.
 */
final class AutoExecutor extends BorrowedExecutor {

  private final InlineLane inline = new InlineLane();
  private final PoolLane pool;
  private final ClassLoader classLoader;
  private final Thread.UncaughtExceptionHandler onFatalError;

  /**
   * Creates an executor.
   *
   * @param threads Pekko's thread factory, whose class loader and handler for fatal errors apply to
   *     the tasks on any thread
   */
  AutoExecutor(PoolLane pool, ThreadFactory threads) {
    Thread unstarted = threads.newThread(() -> {});
    this.pool = pool;
    this.classLoader = unstarted.getContextClassLoader();
    this.onFatalError = unstarted.getUncaughtExceptionHandler();
  }

  @Override
  Duration timeSlice() {
    return InlineLane.TIME_SLICE;
  }

  @Override
  public void execute(Runnable task) {
    inline.execute(() -> run(task), pool);
  }

  private void run(Runnable task) {
    Thread thread = Thread.currentThread();
    if (!Objects.equals(thread.getContextClassLoader(), classLoader)) {
      thread.setContextClassLoader(classLoader);
    }
    try {
      task.run();
    } catch (Throwable fatal) {
      onFatalError.uncaughtException(thread, fatal);
    }
  }
}
