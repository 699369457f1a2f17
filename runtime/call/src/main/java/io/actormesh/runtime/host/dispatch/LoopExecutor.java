package io.actormesh.runtime.host.dispatch;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.netty.channel.EventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a service's actors on the links' event loops, and permanently moves them to the thread pool
 * if they block a loop for too long.
 */
final class LoopExecutor extends BorrowedExecutor {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(LoopExecutor.class);

  private static final int MAX_SLOW_RUNS = 3;
  private static final long SLOW_RUN_WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final String service;
  private final MonitoredLoops monitoredLoops;
  private final Executor pool;
  private final AtomicBoolean moved = new AtomicBoolean();

  // The following two fields are accessed only by the monitoring thread.
  private int slowRuns;
  private long windowStartNanos;

  LoopExecutor(String service, MonitoredLoops monitoredLoops, Executor pool) {
    this.service = service;
    this.monitoredLoops = monitoredLoops;
    this.pool = pool;
  }

  @Override
  public void execute(Runnable task) {
    if (moved.get()) {
      pool.execute(task);
      return;
    }
    try {
      monitoredLoops.execute(this, task, System.identityHashCode(task));
    } catch (RejectedExecutionException e) {
      // The event loops were shut down before the actor system, but the actors still need a thread
      // to stop gracefully.
      pool.execute(task);
    }
  }

  boolean moved() {
    return moved.get();
  }

  /**
   * Records that a task has exceeded the blocking threshold. The service is moved only after three
   * such tasks within a minute, because a single slow task can be harmless, as during a cold start.
   */
  void onSlowRun(EventLoop loop, long blockedNanos, long now) {
    if (slowRuns++ == 0 || now - windowStartNanos > SLOW_RUN_WINDOW_NANOS) {
      windowStartNanos = now;
      slowRuns = 1;
    }
    if (slowRuns >= MAX_SLOW_RUNS) {
      moveToPool(loop, blockedNanos, "and the service has done so repeatedly");
    }
  }

  /**
   * Moves the service to the pool, because a task has blocked a loop for so long that it may never
   * finish.
   */
  void onStuckRun(EventLoop loop, long blockedNanos) {
    moveToPool(loop, blockedNanos, "and is still blocking it");
  }

  private void moveToPool(EventLoop loop, long blockedNanos, String detail) {
    if (moved.compareAndSet(false, true)) {
      LOG.warn(
          "A handler of service {} has blocked event loop {} for {} ms, {}. This delays all links"
              + " and actors on that loop. The running handler cannot be moved, but the service"
              + " will run on the thread pool {} from now on. Set execution = dispatcher in its"
              + " policy, or execution = blocking if its handlers wait for I/O.",
          service,
          loop,
          TimeUnit.NANOSECONDS.toMillis(blockedNanos),
          detail,
          HostDispatchers.POOL);
    }
  }
}
