package io.actormesh.router.simulation;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * A discrete-event clock that is also the simulation's only source of randomness, so runs with the
 * same seed are identical.
 */
public final class SeededTime {

  public static final long MICRO = 1_000;
  public static final long MILLI = 1_000_000;
  public static final long SECOND = 1_000_000_000;

  private record Event(long atNanos, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime == 0 ? Long.compare(number, other.number) : byTime;
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final SplittableRandom random;
  private long nowNanos;
  private long scheduled;

  public SeededTime(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public long nowNanos() {
    return nowNanos;
  }

  public SplittableRandom random() {
    return random;
  }

  /** Schedules an action after the given delay, which is at least one nanosecond. */
  public void after(long delayNanos, Runnable action) {
    events.add(new Event(nowNanos + Math.max(1, delayNanos), scheduled++, action));
  }

  /** Runs all events up to the given time and advances the clock to that time. */
  public void runUntil(long atNanos) {
    while (!events.isEmpty() && events.peek().atNanos() <= atNanos) {
      Event next = events.poll();
      nowNanos = next.atNanos();
      next.action().run();
    }
    nowNanos = atNanos;
  }

  /**
   * Returns an exponentially distributed duration, for use as a Poisson interarrival time or a
   * service time.
   */
  public long exponential(double meanNanos) {
    return (long) (-Math.log(1 - random.nextDouble()) * meanNanos);
  }
}
