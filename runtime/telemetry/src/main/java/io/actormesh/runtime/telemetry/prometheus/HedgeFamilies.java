package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.HedgeSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of hedging. */
final class HedgeFamilies {

  private HedgeFamilies() {}

  static List<MetricFamily> of(List<HedgeSnapshot> operations) {
    Counter sent = new Counter("mesh_hedges", "Number of hedges sent.");
    Counter won =
        new Counter("mesh_hedges_won", "Number of calls whose first reply came from a hedge.");
    Counter canceled =
        new Counter(
            "mesh_hedge_losers_canceled",
            "Number of losing attempts of hedged calls that were dropped before they started.");
    Counter skipped =
        new Counter("mesh_hedges_skipped", "Number of calls for which a hedge was skipped.");
    Gauge delay =
        new Gauge("mesh_hedge_delay_seconds", "Time without a reply after which a hedge is sent.");
    for (HedgeSnapshot each : operations) {
      Labels labels = Labels.of("service", each.service(), "operation", each.operation());
      sent.add(labels, each.sent());
      won.add(labels, each.won());
      canceled.add(labels, each.canceled());
      each.skipped().forEach((reason, count) -> skipped.add(labels.add("reason", reason), count));
      if (each.delayNanos() > 0) {
        delay.add(labels, each.delayNanos() / 1e9);
      }
    }
    return List.of(sent, won, canceled, skipped, delay);
  }
}
