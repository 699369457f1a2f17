package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.call.Ticker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Finds the handlers that run for long, on any thread. It has no thread of its own: the deadline
 * sweep samples every 5 ms while calls are open, and the node's monitor every 250 ms. The cost
 * depends on the number of threads, and not on the number of actors. This class is thread-safe.
 */
public final class HandlerWatchdog {
  /** The most that one sample counts. A longer interval means that the whole JVM was paused. */
  private static final long MAX_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Ticker ticker;
  private final Queue<HandlerSlot> slots = new ConcurrentLinkedQueue<>();

  @SuppressWarnings("ThreadLocalUsage") // Each node in a JVM has separate records.
  private final ThreadLocal<HandlerSlot> currentSlot = ThreadLocal.withInitial(this::newSlot);

  private long lastSampleNanos;

  public HandlerWatchdog(Ticker ticker) {
    this.ticker = ticker;
    this.lastSampleNanos = ticker.nowNanos();
  }

  /**
   * Records that the current thread starts to handle something, and returns the thread's slot.
   *
   * @param subject the call, message or signal
   */
  public HandlerSlot enter(Handler handler, Object subject) {
    HandlerSlot slot = currentSlot.get();
    slot.enter(handler, subject);
    return slot;
  }

  /** Records that the handler on the current thread has turned to a call. */
  public void onCallStarted(Handler handler, Object call) {
    currentSlot.get().onCallStarted(handler, call);
  }

  private HandlerSlot newSlot() {
    HandlerSlot slot = new HandlerSlot();
    slots.add(slot);
    return slot;
  }

  /** Samples all threads, and notifies the handlers that it finds for the first time. */
  public synchronized void sample() {
    long now = ticker.nowNanos();
    long intervalNanos = Math.min(now - lastSampleNanos, MAX_INTERVAL_NANOS);
    lastSampleNanos = now;
    slots.removeIf(slot -> !slot.thread.isAlive());
    for (HandlerSlot slot : slots) {
      sample(slot, intervalNanos);
    }
  }

  private static void sample(HandlerSlot slot, long intervalNanos) {
    if (slot.running != null && slot.running.isRunning()) {
      slot.running.onSample(intervalNanos);
      return;
    }
    HandlerSlot.Invocation current = slot.current();
    slot.running = current == null ? null : new RunningHandler(slot, current);
    if (slot.running != null) {
      slot.running.handler().onSampled(slot.running);
    }
  }

  /** Takes a sample, and returns the handlers that are running. */
  public synchronized List<RunningHandler> running() {
    sample();
    return slots.stream().map(slot -> slot.running).filter(Objects::nonNull).toList();
  }

  /** Returns whether any handler is running. Takes no lock and no sample. */
  public boolean isAnyRunning() {
    for (HandlerSlot slot : slots) {
      if (slot.current() != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns the number of threads that each running service currently occupies. */
  Map<String, Integer> threadsByService() {
    Map<String, Integer> threads = new TreeMap<>();
    for (HandlerSlot slot : slots) {
      HandlerSlot.Invocation current = slot.current();
      if (current != null) {
        threads.merge(current.handler().service(), 1, Integer::sum);
      }
    }
    return threads;
  }
}
