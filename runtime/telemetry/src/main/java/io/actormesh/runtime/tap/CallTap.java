package io.actormesh.runtime.tap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Distributes completed calls to the open taps. If no tap is open, the cost per call is one
 * volatile read.
 */
public final class CallTap {

  private final LongSupplier clock;
  private final boolean bodiesAllowed;
  private volatile List<OpenTap> open = List.of();

  /**
   * Creates an instance without open taps.
   *
   * @param clock the wall clock, in milliseconds since the epoch
   * @param bodiesAllowed whether taps may capture request and reply bodies
   */
  public CallTap(LongSupplier clock, boolean bodiesAllowed) {
    this.clock = clock;
    this.bodiesAllowed = bodiesAllowed;
  }

  /** Returns the open taps. The list is a snapshot, so it must be read again for each call. */
  public List<OpenTap> open() {
    return open;
  }

  /** Returns the current wall-clock time, which is used as the completion time of a call. */
  public long nowMillis() {
    return clock.getAsLong();
  }

  synchronized OpenTap open(TapFilter filter) {
    OpenTap tap = new OpenTap(filter, bodiesAllowed);
    List<OpenTap> updated = new ArrayList<>(open);
    updated.add(tap);
    open = List.copyOf(updated);
    return tap;
  }

  synchronized void close(OpenTap tap) {
    open = open.stream().filter(each -> each != tap).toList();
  }
}
