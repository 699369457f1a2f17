package io.actormesh.runtime.ingress.proxy;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;

/** Runs callbacks on the client's event loop. A retried request may use another loop. */
final class Loops {

  private Loops() {}

  static void run(EventExecutor loop, Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      runLater(loop, task);
    }
  }

  /** Runs the task after the event loop has processed its pending I/O events. */
  static void runLater(EventExecutor loop, Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException stopped) {
      // The node has stopped, and has closed the client's connection.
    }
  }
}
