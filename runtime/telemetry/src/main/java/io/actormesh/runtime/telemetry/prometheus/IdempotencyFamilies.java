package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.IdempotencyStats;
import io.actormesh.runtime.telemetry.IdempotencyStats.Result;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Locale;

/** The metric families of deduplicated operations. */
final class IdempotencyFamilies {

  private IdempotencyFamilies() {}

  static List<MetricFamily> of(IdempotencyStats stats) {
    Counter calls =
        new Counter(
            "mesh_deduplicated_calls",
            "Number of served calls to deduplicated operations, by result.");
    Counter unstored =
        new Counter(
            "mesh_deduplicated_replies_unstored",
            "Number of first replies that could not be stored for repeated calls.");
    for (IdempotencyStats.Counters each : stats.operations()) {
      Labels labels = Labels.of("service", each.service(), "operation", each.operation());
      for (Result result : Result.values()) {
        calls.add(labels.add("result", result.name().toLowerCase(Locale.ROOT)), each.count(result));
      }
      unstored.add(labels, each.unstoredReplies());
    }
    Counter ignored =
        new Counter(
            "mesh_ingress_idempotency_keys_ignored",
            "Number of requests with an idempotency key whose operation is not deduplicated.");
    stats.ignoredKeys().forEach((route, count) -> ignored.add(Labels.of("route", route), count));
    return List.of(calls, unstored, ignored);
  }
}
