package io.actormesh.demo;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Statistics of the requests that completed during a period.
 *
 * @param outcomes the outcomes of the requests in order of completion
 */
record Window(List<Outcome> outcomes) {

  /**
   * The error code of load shedding. A shed request does not count as lost, because shedding is the
   * correct behavior for a node that is short of CPU time.
   */
  private static final String SHED = "MESH-OVERLOADED";

  static Window of(Collection<Outcome> outcomes) {
    return new Window(List.copyOf(outcomes));
  }

  int requests() {
    return outcomes.size();
  }

  Window filter(Predicate<Outcome> matching) {
    return new Window(outcomes.stream().filter(matching).toList());
  }

  List<Outcome> failures() {
    return filter(Outcome::failed).outcomes();
  }

  /** Returns the number of failures by cause, such as "1 MESH-DEADLINE, 3 connection lost". */
  String failureCodes() {
    return failures().stream()
        .collect(Collectors.groupingBy(Outcome::code, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .map(entry -> entry.getValue() + " " + entry.getKey())
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns a list with one error message if any request failed for a reason other than load
   * shedding, and an empty list otherwise.
   */
  List<String> lostRequests() {
    Window lost = filter(outcome -> outcome.failed() && !outcome.code().equals(SHED));
    return lost.requests() == 0
        ? List.of()
        : List.of(
            "Requests were lost: "
                + lost.failureCodes()
                + ". First failure: "
                + lost.outcomes().get(0).detail());
  }

  /** Returns a phrase such as "2 of 1,934 requests failed". */
  String failed() {
    return String.format(Locale.ROOT, "%,d of %,d requests failed", failures().size(), requests());
  }

  /** Returns the rate of successful requests between the first request and the last response. */
  long successesPerSecond() {
    long first = outcomes.stream().mapToLong(Outcome::startNanos).min().orElse(0);
    long last = outcomes.stream().mapToLong(Outcome::endNanos).max().orElse(0);
    return last == first ? 0 : Math.round((requests() - failures().size()) * 1e9 / (last - first));
  }

  /** Returns a phrase such as "median 1.2 ms, p99 8.0 ms". */
  String latency() {
    return "median " + Text.millis(percentile(0.5)) + ", p99 " + Text.millis(percentile(0.99));
  }

  /** Returns the latency at a quantile from 0 to 1, by the nearest-rank method. */
  Duration percentile(double quantile) {
    List<Duration> times = outcomes.stream().map(Outcome::latency).sorted().toList();
    int rank = (int) Math.ceil(quantile * times.size());
    return times.isEmpty() ? Duration.ZERO : times.get(Math.max(0, rank - 1));
  }

  /** Returns a window for each combination of ingress node and operation. */
  Map<String, Window> byNodeAndOperation() {
    return outcomes.stream()
        .collect(
            Collectors.groupingBy(
                outcome -> outcome.ingress() + " " + outcome.operation(),
                TreeMap::new,
                Collectors.collectingAndThen(Collectors.toList(), Window::of)));
  }
}
