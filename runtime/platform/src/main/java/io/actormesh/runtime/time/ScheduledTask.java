package io.actormesh.runtime.time;

import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.SchedulerTask;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * A task of {@link TicklessScheduler} that runs at most once. Canceling it releases the runnable
 * immediately, and {@link TaskQueue} discards the empty entry later. This class is thread-safe.
 */
@SuppressWarnings("UnnecessaryLambda") // The constants are sentinels, which need one identity each.
final class ScheduledTask implements Cancellable {

  private static final Runnable CANCELED = () -> {};
  private static final Runnable CLAIMED = () -> {};

  private static final AtomicReferenceFieldUpdater<ScheduledTask, Runnable> RUNNABLE =
      AtomicReferenceFieldUpdater.newUpdater(ScheduledTask.class, Runnable.class, "runnable");

  /** Whether {@link SchedulerTask} exists, which is not the case before Pekko 1.2. */
  private static final boolean HAS_CALLBACKS =
      Cancellable.class.getResource("SchedulerTask.class") != null;

  final long dueTick;
  final ExecutionContext executor;

  /** The next task in the inbox of {@link TaskQueue}. */
  @Nullable ScheduledTask next;

  /** The size of the inbox after this task was added. */
  int inboxSize;

  private volatile Runnable runnable;

  ScheduledTask(long dueTick, Runnable runnable, ExecutionContext executor) {
    this.dueTick = dueTick;
    this.runnable = runnable;
    this.executor = executor;
  }

  /** Returns a handle for a task that has already been passed to its executor. */
  static ScheduledTask claimed(ExecutionContext executor) {
    return new ScheduledTask(0, CLAIMED, executor);
  }

  /** Returns the runnable and prevents its cancellation, or returns null if it is gone. */
  @Nullable Runnable claim() {
    return replaceWith(CLAIMED);
  }

  /** Returns whether the task is pending and its runnable has the given type. */
  boolean holds(Class<? extends Runnable> type) {
    return type.isInstance(runnable);
  }

  @Override
  public boolean cancel() {
    Runnable canceled = replaceWith(CANCELED);
    notifyCanceled(canceled, executor);
    return canceled != null;
  }

  /** Returns whether a runnable has the type that Pekko gives to tasks with a fixed delay. */
  static boolean isSchedulerTask(Runnable runnable) {
    return HAS_CALLBACKS && runnable instanceof SchedulerTask;
  }

  /** Invokes the cancellation callback of a runnable, if it has one. */
  static void notifyCanceled(@Nullable Runnable canceled, ExecutionContext executor) {
    if (HAS_CALLBACKS && canceled instanceof SchedulerTask listener) {
      try {
        executor.execute(listener::cancelled);
      } catch (RuntimeException e) {
        executor.reportFailure(e);
      }
    }
  }

  @Override
  public boolean isCancelled() {
    return runnable == CANCELED;
  }

  private @Nullable Runnable replaceWith(Runnable marker) {
    Runnable current = runnable;
    boolean pending = current != CANCELED && current != CLAIMED;
    return pending && RUNNABLE.compareAndSet(this, current, marker) ? current : null;
  }
}
