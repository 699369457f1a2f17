package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Counters by reason and call priority. */
final class PriorityCounters {

  // The array is indexed by priority code.
  private final ReasonCounters[] counters = new ReasonCounters[Priority.values().length];

  PriorityCounters() {
    for (int i = 0; i < counters.length; i++) {
      counters[i] = new ReasonCounters();
    }
  }

  void count(String reason, Priority priority) {
    counters[priority.code()].count(reason);
  }

  /** Returns the counts by priority and reason. Priorities without counts are omitted. */
  Map<Priority, Map<String, Long>> sums() {
    Map<Priority, Map<String, Long>> sums = new EnumMap<>(Priority.class);
    for (int i = 0; i < counters.length; i++) {
      Map<String, Long> byReason = counters[i].sums();
      if (!byReason.isEmpty()) {
        sums.put(Priority.ofCode(i), byReason);
      }
    }
    return sums;
  }

  /** Returns the counts by reason, summed over all priorities. */
  static Map<String, Long> total(Map<Priority, Map<String, Long>> sums) {
    Map<String, Long> total = new TreeMap<>();
    sums.values()
        .forEach(
            byReason -> byReason.forEach((reason, sum) -> total.merge(reason, sum, Long::sum)));
    return total;
  }
}
