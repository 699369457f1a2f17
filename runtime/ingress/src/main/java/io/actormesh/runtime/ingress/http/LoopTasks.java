package io.actormesh.runtime.ingress.http;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Submits tasks to the event loop of a connection. */
public final class LoopTasks {

  private LoopTasks() {}

  /** Runs a task immediately if the caller is on the event loop, and submits it otherwise. */
  public static void run(EventExecutor loop, Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      submit(loop, task);
    }
  }

  /**
   * Submits a task to the event loop. The task is dropped if the event loop has shut down, because
   * its connections are then closed too.
   */
  public static void submit(Executor loop, Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException shutDown) {
      // Drop the task. This case is expected, because a stream can signal its termination after the
      // node's event loops have shut down.
    }
  }
}
