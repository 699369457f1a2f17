package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.IngressSnapshot;
import io.actormesh.runtime.telemetry.IngressStreamSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Histogram;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;

/** The metric families of the ingress. */
final class IngressFamilies {

  private final Counter requests =
      new Counter(
          "mesh_ingress_requests", "Number of completed requests, by route and HTTP status code.");
  private final Gauge inFlight =
      new Gauge("mesh_ingress_requests_in_flight", "Number of requests in flight.");
  private final Histogram durations =
      new Histogram(
          "mesh_ingress_request_duration_seconds",
          "Time from receiving a request to sending its response, in seconds.");

  private final Counter rejections =
      new Counter(
          "mesh_ingress_rejections",
          "Number of requests rejected because of their credentials, by reason.");
  private final Counter aborts =
      new Counter(
          "mesh_ingress_connections_cut",
          "Number of connections aborted by the ingress, by reason.");
  private final Counter limited =
      new Counter(
          "mesh_ingress_limited",
          "Number of requests rejected by an ingress limit, by failure code.");
  private final Gauge streamsOpen =
      new Gauge("mesh_ingress_streams_open", "Number of open streams.");
  private final Counter streamsEnded =
      new Counter("mesh_ingress_streams", "Number of terminated streams, by outcome.");
  private final Counter elements =
      new Counter("mesh_ingress_stream_elements", "Number of stream elements, by direction.");

  private IngressFamilies() {}

  static List<MetricFamily> of(
      List<IngressSnapshot> routes,
      Map<String, Long> limited,
      Map<String, Long> rejections,
      Map<String, Long> aborts) {
    IngressFamilies families = new IngressFamilies();
    routes.forEach(families::add);
    limited.forEach((code, count) -> families.limited.add(Labels.of("code", code), count));
    rejections.forEach(
        (reason, count) -> families.rejections.add(Labels.of("reason", reason), count));
    aborts.forEach((reason, count) -> families.aborts.add(Labels.of("reason", reason), count));
    return List.of(
        families.requests,
        families.inFlight,
        families.durations,
        families.streamsOpen,
        families.streamsEnded,
        families.elements,
        families.limited,
        families.rejections,
        families.aborts);
  }

  static List<MetricFamily> of(List<HardLimitUsage> bounds) {
    Gauge bound =
        new Gauge("mesh_ingress_bound", "Configured value of each fixed limit of the ingress.");
    Gauge used =
        new Gauge("mesh_ingress_bound_used", "Current usage of each fixed limit of the ingress.");
    bounds.forEach(usage -> HostFamilies.addLimit(usage, bound, used, Labels.EMPTY));
    return List.of(bound, used);
  }

  private void add(IngressSnapshot route) {
    Labels labels = Labels.of("route", route.route());
    route
        .statuses()
        .forEach(
            (status, count) -> requests.add(labels.add("status", Integer.toString(status)), count));
    inFlight.add(labels, route.inFlight());
    durations.add(labels, route.latency(), route.latencyNanos());
    if (route.streams().opened() > 0) {
      addStreams(labels, route.streams());
    }
  }

  private void addStreams(Labels labels, IngressStreamSnapshot streams) {
    streamsOpen.add(labels, streams.open());
    streams
        .ends()
        .forEach(
            (outcome, count) -> streamsEnded.add(labels.add("outcome", outcome.label()), count));
    elements.add(labels.add("direction", "out"), streams.sent());
    elements.add(labels.add("direction", "in"), streams.received());
  }
}
