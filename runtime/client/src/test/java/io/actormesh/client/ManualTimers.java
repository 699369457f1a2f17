package io.actormesh.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Virtual time for code on other threads: the test waits until a timer exists, and then runs it.
 */
final class ManualTimers implements Timers {
  private record Task(long dueNanos, Runnable action) {}

  private final List<Task> tasks = new ArrayList<>();
  private long nowNanos;

  @Override
  public synchronized long nowNanos() {
    return nowNanos;
  }

  @Override
  public synchronized Timer schedule(Duration delay, Runnable action) {
    Task task = new Task(nowNanos + delay.toNanos(), action);
    tasks.add(task);
    notifyAll();
    return () -> remove(task);
  }

  private synchronized void remove(Task task) {
    tasks.remove(task);
  }

  /**
   * Waits for a timer that is due within the limit, runs it, and returns the time that has passed.
   */
  Duration runNext(Duration limit) throws InterruptedException {
    Task next;
    long delay;
    synchronized (this) {
      for (int waits = 0;
          tasks.stream().allMatch(task -> task.dueNanos() - nowNanos > limit.toNanos());
          waits++) {
        assertThat(waits).as("a timer is due within " + limit).isLessThan(60);
        wait(1000);
      }
      next = tasks.stream().min(Comparator.comparingLong(Task::dueNanos)).orElseThrow();
      tasks.remove(next);
      delay = next.dueNanos() - nowNanos;
      nowNanos = next.dueNanos();
    }
    next.action().run();
    return Duration.ofNanos(delay);
  }
}
