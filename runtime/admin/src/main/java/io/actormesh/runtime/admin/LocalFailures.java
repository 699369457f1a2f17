package io.actormesh.runtime.admin;

import io.actormesh.runtime.admin.FailureReports.Report;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
import java.util.List;

/** The failed calls of this node, in parts that fit into Artery's frame size of 256 KiB. */
public record LocalFailures(
    String node, FailedCalls counters, RecentFailures records, Ticker ticker) {

  /** The maximum number of records of a node, each of which takes about 1.5 KB. */
  private static final int MAX_RECORDS = 60;

  /** The maximum number of counts in one part, each of which takes about 120 bytes. */
  static final int MAX_COUNTS = 500;

  /**
   * Returns one part. Only the first has records, and only the last has fewer than {@link
   * #MAX_COUNTS} counts.
   *
   * @param after the key of the previous part's last count, or an empty string for the first part
   */
  Report report(FailureFilter filter, String after) {
    List<Sum> counts =
        counters.sums().tailMap(after, false).values().stream()
            .filter(sum -> filter.matches(sum.service()))
            .limit(MAX_COUNTS)
            .toList();
    if (!after.isEmpty()) {
      return new Report(List.of(), counts);
    }
    return new Report(
        records
            .latest(call -> filter.matches(call.detail().service(), call.traceId()), MAX_RECORDS)
            .stream()
            .map(call -> FailureReport.of(node, call, ticker.nowNanos()))
            .toList(),
        counts);
  }
}
