package io.actormesh.runtime.client;

import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.Map;

/**
 * A snapshot of the hedging counters of this node's calls to an operation.
 *
 * @param delayNanos the current hedge delay, or 0 if it has not been measured yet
 * @param sent the number of hedges that were sent
 * @param won the number of calls whose first reply came from a hedge
 * @param canceled the number of losing attempts that were dropped before they started
 * @param skipped the number of calls for which a hedge was skipped, by reason
 */
record HedgeSnapshot(
    String service,
    String operation,
    long delayNanos,
    long sent,
    long won,
    long canceled,
    Map<String, Long> skipped) {

  public HedgeSnapshot {
    skipped = Map.copyOf(skipped);
  }

  void writeMetrics(MetricWriter node) {
    MetricWriter out = node.with("service", service).with("operation", operation);
    out.counter("mesh_hedges", "Number of hedges sent.", sent);
    out.counter("mesh_hedges_won", "Number of calls whose first reply came from a hedge.", won);
    out.counter(
        "mesh_hedge_losers_canceled",
        "Number of losing attempts that were dropped before they started, which `mesh_calls_total` omits.",
        canceled);
    out.counters(
        "mesh_hedges_skipped",
        "Number of calls whose hedge was skipped or that cannot be hedged.",
        "reason",
        skipped);
    if (delayNanos > 0) {
      out.gauge(
          "mesh_hedge_delay_seconds",
          "Time without a reply after which a hedge is sent. Absent until enough calls have been measured.",
          delayNanos / 1e9);
    }
  }
}
