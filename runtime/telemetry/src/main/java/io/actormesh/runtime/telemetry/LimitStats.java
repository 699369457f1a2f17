package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The rejection counters of one limit. Recording is thread-safe and allocation-free. */
public final class LimitStats {

  private final String limit;

  // Both arrays are indexed by priority code.
  private final LongAdder[] rejections = newAdders();
  private final LongAdder[] shadowRejections = newAdders();

  /** Creates the counters for the limit with the given name. */
  public LimitStats(String limit) {
    this.limit = limit;
  }

  /** Records that the limit rejected a call. */
  public void recordRejection(Priority priority) {
    rejections[priority.code()].increment();
  }

  /** Records that shadow mode admitted a call that the limit would otherwise have rejected. */
  public void recordShadowRejection(Priority priority) {
    shadowRejections[priority.code()].increment();
  }

  /**
   * Returns a snapshot that combines the counters with the limit's current value and in-flight
   * count.
   */
  public LimitSnapshot snapshot(long value, long inFlight) {
    return new LimitSnapshot(limit, value, inFlight, sums(rejections), sums(shadowRejections));
  }

  private static LongAdder[] newAdders() {
    LongAdder[] adders = new LongAdder[Priority.values().length];
    for (int i = 0; i < adders.length; i++) {
      adders[i] = new LongAdder();
    }
    return adders;
  }

  private static Map<Priority, Long> sums(LongAdder[] adders) {
    Map<Priority, Long> sums = new EnumMap<>(Priority.class);
    for (int i = 0; i < adders.length; i++) {
      long sum = adders[i].sum();
      if (sum > 0) {
        sums.put(Priority.ofCode(i), sum);
      }
    }
    return sums;
  }
}
