package io.actormesh.runtime.time;

import io.actormesh.runtime.time.Timers.Timer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A timer that schedules its task again after each run. This class is thread-safe. */
final class RepeatingTimer implements Timer {

  private final Timers timers;
  private final Duration delay;
  private final Runnable task;
  private @Nullable Timer next;
  private volatile boolean canceled;

  private RepeatingTimer(Timers timers, Duration delay, Runnable task) {
    this.timers = timers;
    this.delay = delay;
    this.task = task;
  }

  static Timer start(Timers timers, Duration initialDelay, Duration delay, Runnable task) {
    if (delay.isNegative() || delay.isZero()) {
      throw new IllegalArgumentException("delay: " + delay + " (expected: > 0)");
    }
    RepeatingTimer timer = new RepeatingTimer(timers, delay, task);
    timer.scheduleNext(initialDelay);
    return timer;
  }

  private synchronized void scheduleNext(Duration nextDelay) {
    if (!canceled) {
      next = timers.schedule(nextDelay, this::run);
    }
  }

  private void run() {
    if (!canceled) {
      task.run();
      scheduleNext(delay);
    }
  }

  @Override
  public synchronized void cancel() {
    canceled = true;
    if (next != null) {
      next.cancel();
    }
  }
}
