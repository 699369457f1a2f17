package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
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
 */
public record RecentFailuresPage(
    long periodSeconds, List<Sum> counts, List<FailureReport> failures, List<String> missing) {

  /** Creates a page with one count per service and code, and with its lists in order. */
  static RecentFailuresPage of(
      List<Sum> counts, List<FailureReport> failures, List<String> missing) {
    Map<String, Sum> sums = new TreeMap<>();
    counts.forEach(sum -> sums.merge(sum.key(), sum, Sum::plus));
    return new RecentFailuresPage(
        FailedCalls.PERIOD.toSeconds(),
        sums.values().stream().sorted(Comparator.comparingLong(Sum::millisAgo)).toList(),
        failures.stream().sorted(Comparator.comparingLong(FailureReport::millisAgo)).toList(),
        missing);
  }

  RecentFailuresPage plus(RecentFailuresPage other) {
    return of(
        concat(counts, other.counts),
        concat(failures, other.failures),
        concat(missing, other.missing));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  RecentFailuresPage withoutData() {
    return of(counts, failures.stream().map(FailureReport::withoutData).toList(), missing);
  }
}
