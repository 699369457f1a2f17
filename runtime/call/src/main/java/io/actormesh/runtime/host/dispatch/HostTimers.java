package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Creates the host's timers, which have a finer resolution than the 10 ms tick of Pekko's
 * scheduler.
 */
public final class HostTimers {

  private HostTimers() {}

  public static ScheduledThreadPoolExecutor newSingleThreadScheduler(String name) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(task, name);
              thread.setDaemon(true);
              return thread;
            });
    // Tasks that are scheduled after shutdown are not needed, so they are silently discarded.
    executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }
}
