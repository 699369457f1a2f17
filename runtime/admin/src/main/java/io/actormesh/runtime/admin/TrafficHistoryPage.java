package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.CallHistory;
import io.actormesh.runtime.telemetry.CallInterval;
import io.actormesh.runtime.telemetry.LatencyDistribution;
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
    int length = nodes.stream().mapToInt(List::size).max().orElse(0);
    CallInterval carry = CallInterval.EMPTY;
    for (int age = 0; age < length; age++) {
      CallInterval sum = carry;
      for (List<CallInterval> node : nodes) {
        sum = age < node.size() ? sum.plus(node.get(age)) : sum;
      }
      // A negative count corrects an earlier interval.
      carry = new CallInterval(Math.min(0, sum.calls()), Math.min(0, sum.failed()), List.of());
      Double p99 = LatencyHistograms.percentile(LatencyDistribution.ofSparse(sum.latency()), 0.99);
      intervals.add(0, new Interval(Math.max(0, sum.calls()), Math.max(0, sum.failed()), p99));
    }
    return new TrafficHistoryPage(
        CallHistory.INTERVAL_SECONDS,
        intervals.stream().mapToLong(Interval::calls).sum(),
        intervals.stream().mapToLong(Interval::failed).sum(),
        intervals,
        missing);
  }
}
