package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.EdgeId;
import io.actormesh.runtime.telemetry.EdgeSnapshot;
import io.actormesh.runtime.telemetry.StreamSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Histogram;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of outgoing calls. */
final class EdgeFamilies {

  private final Counter calls = new Counter("mesh_calls", "Number of completed calls, by outcome.");
  private final Histogram durations =
      new Histogram(
          "mesh_call_duration_seconds",
          "Duration of calls to an endpoint, including failed calls, in seconds.");
  private final Gauge inFlight = new Gauge("mesh_calls_in_flight", "Number of calls in flight.");
  private final Counter requestBytes =
      new Counter("mesh_call_request_bytes", "Total size of encoded requests, in bytes.");
  private final Counter replyBytes =
      new Counter("mesh_call_reply_bytes", "Total size of encoded replies, in bytes.");

  private final Gauge streamsOpen =
      new Gauge("mesh_call_streams_open", "Number of open request and reply streams.");
  private final Counter streams =
      new Counter("mesh_call_streams", "Number of terminated streams, by outcome.");
  private final Counter elements =
      new Counter("mesh_call_stream_elements", "Number of stream elements sent and received.");

  private EdgeFamilies() {}

  static List<MetricFamily> of(List<EdgeSnapshot> edges, long overflowLookups) {
    EdgeFamilies families = new EdgeFamilies();
    edges.forEach(families::add);
    Gauge tracked =
        new Gauge(
            "mesh_edges",
            "Number of tracked edges (combinations of caller, operation and endpoint).");
    tracked.add(Labels.EMPTY, edges.size());
    Counter overflows =
        new Counter(
            "mesh_edges_folded",
            "Number of times that an edge was not tracked because the edge limit was reached.");
    overflows.add(Labels.EMPTY, overflowLookups);
    return List.of(
        families.calls,
        families.durations,
        families.inFlight,
        families.requestBytes,
        families.replyBytes,
        families.streamsOpen,
        families.streams,
        families.elements,
        tracked,
        overflows);
  }

  private void add(EdgeSnapshot edge) {
    EdgeId id = edge.id();
    Labels labels =
        Labels.of(
            "caller", id.caller(),
            "service", id.service(),
            "operation", id.operation(),
            "endpoint", id.endpoint());
    calls.add(labels.add("outcome", "OK"), edge.calls() - edge.failed());
    edge.failures().forEach((code, count) -> calls.add(labels.add("outcome", code.code()), count));
    durations.add(labels, edge.latency(), edge.latencyNanos());
    inFlight.add(labels, edge.inFlight());
    requestBytes.add(labels, edge.requestBytes());
    replyBytes.add(labels, edge.replyBytes());
    if (edge.streams().opened() > 0) {
      addStreams(labels, edge.streams());
    }
  }

  private void addStreams(Labels labels, StreamSnapshot snapshot) {
    streamsOpen.add(labels, snapshot.open());
    snapshot
        .ended()
        .forEach((outcome, count) -> streams.add(labels.add("outcome", outcome), count));
    elements.add(labels, snapshot.elements());
  }
}
