package io.actormesh.runtime.tap;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A tap on one node, consisting of a filter and a bounded buffer. The threads that complete calls
 * add them to the buffer, which is drained every 100 ms. Calls that do not fit are dropped and
 * counted. Thread-safe and lock-free.
 */
public final class OpenTap {

  /**
   * The buffer capacity. With ten drains per second, each node emits up to 500 calls per second,
   * which is more than a person can read.
   */
  static final int CAPACITY = 50;

  /** The buffer capacity for taps that capture bodies. It is lower because bodies can be large. */
  private static final int CAPACITY_WITH_BODIES = 10;

  private static final String BODIES_DISABLED = "(not shown: actormesh.admin.tap-bodies is off)";

  private final TapFilter filter;
  private final boolean bodiesAllowed;
  private final Queue<TappedCall> calls = new ConcurrentLinkedQueue<>();
  private final AtomicInteger reserved = new AtomicInteger();
  private final AtomicLong dropped = new AtomicLong();

  /**
   * Creates a tap.
   *
   * @param bodiesAllowed whether request and reply bodies may be captured
   */
  OpenTap(TapFilter filter, boolean bodiesAllowed) {
    this.filter = filter;
    this.bodiesAllowed = bodiesAllowed;
  }

  /**
   * Reserves buffer space for a call that matches the filter. If this returns true, the caller must
   * pass the call to {@link #add}.
   *
   * @return false if the call does not match, or if the buffer is full, in which case the call is
   *     counted as dropped
   */
  public boolean tryReserve(String service, String operation, String caller, String outcome) {
    if (!filter.matches(service, operation, caller, outcome)) {
      return false;
    }
    if (reserved.incrementAndGet() > (filter.bodies() ? CAPACITY_WITH_BODIES : CAPACITY)) {
      reserved.decrementAndGet();
      dropped.incrementAndGet();
      return false;
    }
    return true;
  }

  /**
   * Returns the text to record for a request or reply body.
   *
   * @param text renders the body; called only if bodies are both requested and allowed
   */
  public String body(Supplier<String> text) {
    if (!filter.bodies()) {
      return "";
    }
    return bodiesAllowed ? text.get() : BODIES_DISABLED;
  }

  /** Adds a call for which {@link #tryReserve} returned true. */
  public void add(TappedCall call) {
    calls.add(call);
  }

  /** Removes and returns all buffered calls. */
  List<TappedCall> drain() {
    List<TappedCall> drained = new ArrayList<>();
    for (TappedCall call = calls.poll(); call != null; call = calls.poll()) {
      drained.add(call);
    }
    reserved.addAndGet(-drained.size());
    return drained;
  }

  /** Returns the number of dropped calls and resets it to zero. */
  long takeDropped() {
    return dropped.getAndSet(0);
  }
}
