package io.actormesh.runtime.telemetry;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The outgoing calls of the last five minutes, by service. It samples the cumulative counters of
 * the edges, so the threads that record calls never access it. Thread-safe.
 */
public final class CallHistory {

  /** The length of an interval. */
  public static final int INTERVAL_SECONDS = 5;

  /** The number of intervals that are kept. */
  public static final int INTERVALS = 60;

  private final Deque<Map<String, CallInterval>> intervals = new ArrayDeque<>();
  private long ticks;

  CallHistory() {}

  /** Counts one second, and completes the current interval if that was its last. */
  synchronized void tick(List<EdgeStats> edges) {
    if (++ticks % INTERVAL_SECONDS != 0) {
      return;
    }
    Map<String, CallInterval> byService = new HashMap<>();
    for (EdgeStats edge : edges) {
      CallInterval calls = edge.completeInterval();
      if (!calls.equals(CallInterval.EMPTY)) {
        byService.merge(edge.id().service(), calls, CallInterval::plus);
      }
    }
    intervals.addFirst(byService);
    if (intervals.size() > INTERVALS) {
      intervals.removeLast();
    }
  }

  /**
   * Returns the completed intervals, most recent first.
   *
   * @param service the called service, or an empty string for all services
   */
  public synchronized List<CallInterval> intervals(String service) {
    return intervals.stream()
        .map(
            byService ->
                service.isEmpty()
                    ? byService.values().stream().reduce(CallInterval.EMPTY, CallInterval::plus)
                    : byService.getOrDefault(service, CallInterval.EMPTY))
        .toList();
  }
}
