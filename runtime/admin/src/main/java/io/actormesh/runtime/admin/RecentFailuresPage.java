package io.actormesh.runtime.admin;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The response body of {@code /mesh/v1/failures}.
 *
 * @param failures the failed calls, most recent first
 * @param missing the nodes whose failures are not included
 */
public record RecentFailuresPage(List<FailureReport> failures, List<String> missing) {

  public RecentFailuresPage {
    failures = List.copyOf(failures);
    missing = List.copyOf(missing);
  }

  static RecentFailuresPage ofMissingNode(String node) {
    return new RecentFailuresPage(List.of(), List.of(node));
  }

  RecentFailuresPage plus(RecentFailuresPage other) {
    return new RecentFailuresPage(
        Stream.concat(failures.stream(), other.failures.stream())
            .sorted(Comparator.comparingLong(FailureReport::millisAgo))
            .toList(),
        Stream.concat(missing.stream(), other.missing.stream()).toList());
  }

  RecentFailuresPage withoutData() {
    return new RecentFailuresPage(
        failures.stream().map(FailureReport::withoutData).toList(), missing);
  }
}
