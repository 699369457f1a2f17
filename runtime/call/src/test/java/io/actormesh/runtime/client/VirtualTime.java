package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that advances only when the test advances it, with a scheduler driven by that clock. */
public final class VirtualTime implements Ticker {

  private record Task(long atNanos, long number, Runnable run) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparing(Task::number));
  private long now = 1;
  private long number;

  @Override
  public long nowNanos() {
    return now;
  }

  void schedule(Duration delay, Runnable task) {
    tasks.add(new Task(now + delay.toNanos(), number++, task));
  }

  /** Advances the clock and runs the due tasks in order. */
  void advance(Duration time) {
    long end = now + time.toNanos();
    while (!tasks.isEmpty() && requireNonNull(tasks.peek()).atNanos() - end <= 0) {
      Task next = tasks.remove();
      now = Math.max(now, next.atNanos());
      next.run().run();
    }
    now = end;
  }

  /** Returns the number of scheduled tasks that have not run yet. */
  int pendingTasks() {
    return tasks.size();
  }
}
