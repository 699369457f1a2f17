package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts denied calls to hosted services, by caller. Thread-safe. */
public final class AccessStats {

  /** The labels of one counter. */
  public record Denied(String service, String operation, String caller, boolean dryRun) {}

  private final Map<Denied, LongAdder> counts = new ConcurrentHashMap<>();
  private final int maxCounters;

  AccessStats(int maxCounters) {
    this.maxCounters = maxCounters;
  }

  /**
   * Returns an action that increments the denial counter for the given labels. Once the maximum
   * number of counters is reached, the caller is reported as {@link CallMetrics#OTHER}.
   *
   * @param dryRun whether the denied calls are only counted and are still allowed
   */
  public Runnable denialCounter(String service, String operation, String caller, boolean dryRun) {
    String callerLabel = counts.size() < maxCounters ? caller : CallMetrics.OTHER;
    Denied denied = new Denied(service, operation, callerLabel, dryRun);
    return counts.computeIfAbsent(denied, unused -> new LongAdder())::increment;
  }

  /** Returns the number of denied calls for each combination of labels. */
  public Map<Denied, Long> sums() {
    return counts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().sum()));
  }

  void writeMetrics(MetricWriter out) {
    sums()
        .forEach(
            (denied, count) ->
                out.with("service", denied.service())
                    .with("operation", denied.operation())
                    .with("caller", denied.caller())
                    .with("dry_run", denied.dryRun())
                    .counter(
                        "mesh_access_denied",
                        "Number of calls denied by access rules. Calls whose `dry_run` is `true` were counted but allowed.",
                        count));
  }
}
