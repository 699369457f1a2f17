package io.actormesh.test;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A clock that advances only when a test advances it. Timers run on the advancing thread, in the
 * order of their deadlines, and in the order of scheduling if those are equal. A task reads its own
 * deadline from the clock, and its exception is thrown to the test.
 *
 * <p>Any thread may use the methods of {@link Timers}. The other methods take no lock, because
 * simulations run millions of events, so only one thread at a time may call them.
 */
public final class VirtualTime implements Timers {

  /** The default origin. It is negative to expose code that treats zero as "never". */
  private static final long ORIGIN_NANOS = -5_000_000_000L;

  private static final class Event implements Timer, Comparable<Event> {
    final long atNanos;
    final Runnable task;
    long order;
    volatile boolean canceled;

    Event(long atNanos, Runnable task) {
      this.atNanos = atNanos;
      this.task = task;
    }

    @Override
    public void cancel() {
      canceled = true;
    }

    @Override
    public int compareTo(Event other) {
      long difference = atNanos - other.atNanos;
      return Long.signum(difference == 0 ? order - other.order : difference);
    }
  }

  private final AtomicLong now;
  private final PriorityQueue<Event> events = new PriorityQueue<>();

  /** The timers from {@link #schedule} that the advancing thread has yet to add to the events. */
  private final Queue<Event> submitted = new ConcurrentLinkedQueue<>();

  private long nextOrder;

  /** Creates a clock that starts at -5 s. */
  public VirtualTime() {
    this(ORIGIN_NANOS);
  }

  private VirtualTime(long originNanos) {
    this.now = new AtomicLong(originNanos);
  }

  /** Creates a clock that starts at the given reading. */
  public static VirtualTime startingAt(long originNanos) {
    return new VirtualTime(originNanos);
  }

  @Override
  public long nowNanos() {
    return now.get();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    Event event = new Event(nowNanos() + Math.max(0, delay.toNanos()), task);
    submitted.add(event);
    return event;
  }

  /** Schedules an event of a simulation. This is faster than {@link #schedule}. */
  public void after(long delayNanos, Runnable task) {
    addSubmitted();
    add(new Event(nowNanos() + Math.max(0, delayNanos), task));
  }

  /** Advances the clock, and runs the timers that become due, including those that they add. */
  public void advance(Duration duration) {
    advanceTo(nowNanos() + duration.toNanos());
  }

  /** Advances the clock like {@link #advance}, to the given reading. */
  public void advanceTo(long atNanos) {
    if (atNanos - nowNanos() < 0) {
      throw new IllegalArgumentException(
          "atNanos: " + atNanos + " (expected: >= " + nowNanos() + ")");
    }
    for (Event next = peek(); next != null && next.atNanos - atNanos <= 0; next = peek()) {
      runFirst();
    }
    moveTo(atNanos);
  }

  /** Advances the clock to the next timer and runs only that timer. Fails if there is none. */
  public void runNext() {
    if (peek() == null) {
      throw new IllegalStateException("No timer is pending");
    }
    runFirst();
  }

  /** Returns the number of timers that have neither run nor been canceled. */
  public int pendingTimers() {
    addSubmitted();
    events.removeIf(event -> event.canceled);
    return events.size();
  }

  private @Nullable Event peek() {
    addSubmitted();
    Event first = events.peek();
    while (first != null && first.canceled) {
      events.remove();
      first = events.peek();
    }
    return first;
  }

  private void runFirst() {
    Event event = events.remove();
    moveTo(event.atNanos);
    event.task.run();
  }

  /** Never moves back, although a task may have advanced the clock beyond the given reading. */
  private void moveTo(long atNanos) {
    if (atNanos - nowNanos() > 0) {
      now.lazySet(atNanos);
    }
  }

  private void addSubmitted() {
    for (Event event = submitted.poll(); event != null; event = submitted.poll()) {
      add(event);
    }
  }

  private void add(Event event) {
    event.order = nextOrder++;
    events.add(event);
  }
}
