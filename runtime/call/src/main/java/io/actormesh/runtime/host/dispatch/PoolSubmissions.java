package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;

/**
 * Keeps busy actors from starving a fork-join pool. An actor that yields is queued on its own
 * worker, and the workers of JDK 17 take no task from other threads until their own queue is empty.
 * The class extends a task only because {@link ForkJoinTask#pollSubmission} is protected.
 */
public abstract class PoolSubmissions extends RecursiveAction {
  private static final long serialVersionUID = 1L;
  private static final int MAX_TASKS = 64;

  private PoolSubmissions() {}

  /**
   * Moves tasks from other threads to the current worker's queue, so that they run before the
   * current actor's next turn. Does nothing on a thread that is not such a worker.
   */
  public static void adopt() {
    ForkJoinTask<?> task;
    for (int i = 0; i < MAX_TASKS && (task = pollSubmission()) != null; i++) {
      var unused = task.fork();
    }
  }
}
