package io.actormesh.runtime.host.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An executor that runs tasks on threads owned by another component. Shutting it down has no
 * effect, because Pekko shuts down idle executors and must not stop those threads.
 */
abstract class BorrowedExecutor extends AbstractExecutorService {

  /**
   * Returns the default for the dispatcher's {@code throughput-deadline-time}, or zero for none.
   */
  Duration timeSlice() {
    return Duration.ZERO;
  }

  @Override
  public final void shutdown() {}

  @Override
  public final List<Runnable> shutdownNow() {
    return List.of();
  }

  @Override
  public final boolean isShutdown() {
    return false;
  }

  @Override
  public final boolean isTerminated() {
    return false;
  }

  @Override
  public final boolean awaitTermination(long timeout, TimeUnit unit) {
    return true;
  }
}
