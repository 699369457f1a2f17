package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.CallHistory;
import io.actormesh.runtime.telemetry.CallInterval;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response body of {@code /mesh/v1/traffic/history}: the calls of the last five minutes.
 *
 * @param intervals the completed intervals, oldest first
 * @param missing the nodes whose calls are not included
 */
public record TrafficHistoryPage(
    int intervalSeconds, long calls, long failed, List<Interval> intervals, List<String> missing) {

  /** The calls of one interval. The percentile is null if there were none. */
  public record Interval(long calls, long failed, @Nullable Double p99Micros) {}

  /**
   * Adds up the intervals of several nodes by their age, which is unaffected by clock skew.
   *
   * @param nodes the intervals of each node, most recent first
   */
  static TrafficHistoryPage of(List<List<CallInterval>> nodes, List<String> missing) {
    List<Interval> intervals = new ArrayList<>();
    for (int age = nodes.stream().mapToInt(List::size).max().orElse(0) - 1; age >= 0; age--) {
      int index = age;
      CallInterval sum =
          nodes.stream()
              .filter(node -> index < node.size())
              .map(node -> node.get(index))
              .reduce(CallInterval.EMPTY, CallInterval::plus);
      Double p99 =
          LatencyHistograms.percentile(LatencyHistograms.merge(List.of(sum.latency())), 0.99);
      intervals.add(new Interval(sum.calls(), sum.failed(), p99));
    }
    return new TrafficHistoryPage(
        CallHistory.INTERVAL_SECONDS,
        intervals.stream().mapToLong(Interval::calls).sum(),
        intervals.stream().mapToLong(Interval::failed).sum(),
        intervals,
        missing);
  }
}
