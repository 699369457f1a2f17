package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The response body of {@code /mesh/v1/failures}.
 *
 * @param periodSeconds the period of {@link Sum#count}
 * @param counts the exact numbers of failures by service and code, most recent first
 * @param failures a sample of the failed calls, most recent first
 * @param missing the nodes whose failures are not included
 * @param warnings other reasons for which the counts are too low
 */
public record RecentFailuresPage(
    long periodSeconds,
    List<Sum> counts,
    List<FailureReport> failures,
    List<String> missing,
    List<String> warnings) {

  /** Creates a page with one count per service and code, and with its lists in order. */
  static RecentFailuresPage of(
      List<Sum> counts, List<FailureReport> failures, List<String> missing, List<String> warnings) {
    Map<String, Sum> sums = new TreeMap<>();
    counts.forEach(sum -> sums.merge(sum.key(), sum, Sum::plus));
    return new RecentFailuresPage(
        FailedCalls.PERIOD.toSeconds(),
        sums.values().stream().sorted(Comparator.comparingLong(Sum::millisAgo)).toList(),
        failures.stream().sorted(Comparator.comparingLong(FailureReport::millisAgo)).toList(),
        missing,
        warnings);
  }

  /** Returns the page of an older node, which has no counts, so each of its records counts once. */
  static RecentFailuresPage ofUncounted(String node, List<FailureReport> failures) {
    List<Sum> counts = new ArrayList<>();
    for (FailureReport each : failures) {
      int recent = each.millisAgo() < FailedCalls.PERIOD.toMillis() ? 1 : 0;
      counts.add(new Sum(each.service(), each.code(), recent, 1, each.millisAgo()));
    }
    String warning =
        "The counts include only a sample of the failures of node "
            + node
            + ", which runs an older release.";
    return of(counts, failures, List.of(), failures.isEmpty() ? List.of() : List.of(warning));
  }

  RecentFailuresPage plus(RecentFailuresPage other) {
    return of(
        concat(counts, other.counts),
        concat(failures, other.failures),
        concat(missing, other.missing),
        concat(warnings, other.warnings));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  RecentFailuresPage withoutData() {
    return of(
        counts, failures.stream().map(FailureReport::withoutData).toList(), missing, warnings);
  }
}
