package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * A set of counters keyed by reason. A counter is created on first use and never removed, so
 * reasons must come from a small fixed set.
 */
final class ReasonCounters {

  private final Map<String, LongAdder> counts = new ConcurrentHashMap<>(4);

  void count(String reason) {
    LongAdder counter = counts.get(reason);
    if (counter == null) {
      counter = counts.computeIfAbsent(reason, unused -> new LongAdder());
    }
    counter.increment();
  }

  Map<String, Long> sums() {
    Map<String, Long> sums = new TreeMap<>();
    counts.forEach((reason, adder) -> sums.put(reason, adder.sum()));
    return sums;
  }
}
