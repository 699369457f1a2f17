package io.actormesh.runtime.host;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actors of keyed services on the services' pool, many in one of its tasks. The pool would
 * take a task for each call and wake a thread for it, though the one that delivers the call is free
 * a moment later. While an actor waits here, a task waits in the pool, so an actor that blocks
 * holds up no other.
 */
final class KeyExecutor extends BorrowedExecutor {

  /** Then other services have their turn on the thread. */
  private static final int ACTORS_PER_TASK = 32;

  private static final ThreadLocal<@Nullable Run> RUNNING = new ThreadLocal<>();

  private final Executor pool;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean submitted = new AtomicBoolean();

  KeyExecutor(Executor pool) {
    this.pool = pool;
  }

  /**
   * Sends a message without waking a thread for its receiver, which runs when the sender has
   * returned. So the sender must not block.
   */
  static void sendWithoutWaking(Runnable send) {
    Run run = RUNNING.get();
    if (run == null) {
      send.run();
      return;
    }
    run.takesNext = true;
    try {
      send.run();
    } finally {
      run.takesNext = false;
    }
  }

  @Override
  public void execute(Runnable actor) {
    waiting.add(actor);
    Run run = RUNNING.get();
    if (run == null || !run.takesNext) {
      submitIfAnyWaits();
    }
  }

  private void submitIfAnyWaits() {
    if (!submitted.get() && !waiting.isEmpty() && submitted.compareAndSet(false, true)) {
      pool.execute(new Run());
    }
  }

  private final class Run implements Runnable {

    boolean takesNext;

    @Override
    public void run() {
      submitted.set(false);
      RUNNING.set(this);
      try {
        for (int ran = 0; ran < ACTORS_PER_TASK; ran++) {
          Runnable actor = waiting.poll();
          if (actor == null) {
            break;
          }
          submitIfAnyWaits();
          actor.run();
        }
      } finally {
        RUNNING.set(null);
        submitIfAnyWaits();
      }
    }
  }
}
