package io.actormesh.runtime.admin;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.LatencyDistribution;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Call statistics that are aggregated over several edges of the call graph, as returned by the
 * admin API.
 *
 * @param failed the number of failed calls, including rejected calls
 * @param rejected the number of calls that the service deliberately rejected with an application
 *     error
 * @param attemptsPerSecond the rate of calls and of their retries
 * @param p50Micros the median latency of recent calls, or null if no call completed recently
 * @param p99Micros the 99th percentile latency of recent calls, or null if no call completed
 *     recently
 */
record CallSummary(
    long calls,
    long failed,
    long rejected,
    Map<String, Long> failures,
    long inFlight,
    double callsPerSecond,
    double attemptsPerSecond,
    double failuresPerSecond,
    double rejectedPerSecond,
    @Nullable Double p50Micros,
    @Nullable Double p99Micros,
    long requestBytes,
    long replyBytes) {

  /** Returns a summary whose rates count each call once, with its final outcome. */
  static CallSummary of(List<EdgeReport> edges) {
    return of(edges, sumDoubles(edges, EdgeReport::retriedPerSecond));
  }

  /** Returns the summary of an endpoint, for which every attempt is a call. */
  static CallSummary ofEndpoint(List<EdgeReport> edges) {
    return of(edges, 0);
  }

  private static CallSummary of(List<EdgeReport> edges, double retriedPerSecond) {
    double attemptsPerSecond = sumDoubles(edges, EdgeReport::callsPerSecond);
    Map<String, Long> failures = new TreeMap<>();
    edges.forEach(edge -> edge.failures().forEach((code, n) -> failures.merge(code, n, Long::sum)));
    LatencyDistribution recent =
        LatencyHistograms.merge(edges.stream().map(EdgeReport::recent).toList());
    return new CallSummary(
        sum(edges, EdgeReport::calls),
        failures.values().stream().mapToLong(Long::longValue).sum(),
        failures.getOrDefault(FailureCode.REJECTED.code(), 0L),
        failures,
        sum(edges, EdgeReport::inFlight),
        Math.max(0, attemptsPerSecond - retriedPerSecond),
        attemptsPerSecond,
        Math.max(0, sumDoubles(edges, EdgeReport::failuresPerSecond) - retriedPerSecond),
        sumDoubles(edges, EdgeReport::rejectedPerSecond),
        LatencyHistograms.percentile(recent, 0.5),
        LatencyHistograms.percentile(recent, 0.99),
        sum(edges, EdgeReport::requestBytes),
        sum(edges, EdgeReport::replyBytes));
  }

  private static long sum(List<EdgeReport> edges, ToLongFunction<EdgeReport> getter) {
    return edges.stream().mapToLong(getter).sum();
  }

  private static double sumDoubles(List<EdgeReport> edges, ToDoubleFunction<EdgeReport> getter) {
    return edges.stream().mapToDouble(getter).sum();
  }
}
