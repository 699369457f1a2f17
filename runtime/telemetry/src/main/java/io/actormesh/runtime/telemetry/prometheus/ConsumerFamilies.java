package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.ConsumerBacklogSnapshot;
import io.actormesh.runtime.telemetry.ConsumerDeliverySnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Histogram;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of event consumers, including views and topic subscriptions. */
final class ConsumerFamilies {

  private ConsumerFamilies() {}

  static List<MetricFamily> backlogs(List<ConsumerBacklogSnapshot> backlogs) {
    Gauge pending =
        new Gauge("mesh_consumer_pending_events", "Number of pending events in the whole mesh.");
    Gauge age =
        new Gauge(
            "mesh_consumer_oldest_pending_seconds",
            "Age of the oldest pending event in the whole mesh, in seconds.");
    Gauge failing =
        new Gauge(
            "mesh_consumer_failing_keys",
            "Number of keys in the whole mesh whose first pending event has failed.");
    Gauge nodes = new Gauge("mesh_consumer_nodes", "Number of nodes that run the consumer.");
    for (ConsumerBacklogSnapshot backlog : backlogs) {
      Labels labels = Labels.of("consumer", backlog.consumer(), "service", backlog.service());
      pending.add(labels, backlog.pendingEvents());
      age.add(labels, backlog.oldestAge().toMillis() / 1e3);
      failing.add(labels, backlog.failingKeys());
      nodes.add(labels, (long) backlog.nodes());
    }
    return List.of(pending, age, failing, nodes);
  }

  static List<MetricFamily> deliveries(List<ConsumerDeliverySnapshot> consumers) {
    Counter deliveries =
        new Counter("mesh_consumer_deliveries", "Number of event deliveries, by outcome.");
    Histogram delay =
        new Histogram(
            "mesh_consumer_delay_seconds",
            "Time from the write of an event until the consumer has handled it, in seconds.");
    Gauge inFlight =
        new Gauge(
            "mesh_consumer_in_flight", "Number of keys whose events are being read or handled.");
    Gauge buffered =
        new Gauge(
            "mesh_consumer_buffered_bytes", "Estimated size of the pending events in memory.");
    for (ConsumerDeliverySnapshot each : consumers) {
      Labels labels = Labels.of("consumer", each.consumer(), "service", each.service());
      deliveries.add(labels.add("outcome", "success"), each.delivered());
      deliveries.add(labels.add("outcome", "failure"), each.failed());
      delay.addWithSumInSeconds(labels, each.delays().distribution(), each.delays().sumSeconds());
      inFlight.add(labels, (long) each.inFlight());
      buffered.add(labels, each.bufferedBytes());
    }
    return List.of(deliveries, delay, inFlight, buffered);
  }
}
