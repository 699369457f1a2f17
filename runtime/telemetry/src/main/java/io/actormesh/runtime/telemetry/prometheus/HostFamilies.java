package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.HostSnapshot;
import io.actormesh.runtime.telemetry.InstanceLoad;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Histogram;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;

/** The metric families of hosted instances. */
final class HostFamilies {

  private final Gauge queued =
      new Gauge("mesh_instance_queued", "Number of calls in the instance's queue.");
  private final Gauge queueAge =
      new Gauge("mesh_instance_queue_age_seconds", "Age of the oldest queued call, in seconds.");
  private final Gauge inProgress =
      new Gauge(
          "mesh_instance_in_progress", "Number of calls that have started but not completed.");
  private final Counter started = new Counter("mesh_instance_started", "Number of calls started.");
  private final Histogram queueWait =
      new Histogram(
          "mesh_instance_queue_wait_seconds",
          "Time spent in the queue by started calls, in seconds.");
  private final Histogram serviceTime =
      new Histogram(
          "mesh_instance_service_time_seconds", "Time spent processing calls, in seconds.");
  private final Counter errors =
      new Counter(
          "mesh_instance_errors", "Number of calls that completed with an application error.");
  private final Counter restarts =
      new Counter(
          "mesh_instance_restarts", "Number of times the instance was restarted after a failure.");
  private final Counter rejected =
      new Counter(
          "mesh_instance_refused",
          "Number of calls that were rejected or failed without a reply, by reason.");
  private final Counter shadowRejected =
      new Counter(
          "mesh_instance_spared",
          "Number of calls that a limit would have rejected but shadow mode admitted.");
  private final Gauge limit =
      new Gauge(
          "mesh_instance_limit",
          "Current maximum number of queued and running calls. Absent while no limit is in"
              + " effect.");
  private final Gauge bound =
      new Gauge("mesh_instance_bound", "Configured value of each fixed limit of the instance.");
  private final Gauge boundUsed =
      new Gauge("mesh_instance_bound_used", "Current usage of each fixed limit of the instance.");
  private final Gauge overload =
      new Gauge(
          "mesh_instance_overload_level",
          "Number of priority sublevels (out of 512) that callers should shed.");
  private final Gauge actors =
      new Gauge(
          "mesh_instance_actors", "Number of entities of a keyed service that are in memory.");
  private final Counter dropped =
      new Counter(
          "mesh_instance_dropped", "Number of dropped replies and one-way calls, by reason.");

  private final Gauge streamsOpen =
      new Gauge("mesh_instance_streams_open", "Number of open request and reply streams.");
  private final Counter streams =
      new Counter("mesh_instance_streams", "Number of terminated streams, by outcome.");
  private final Counter elements =
      new Counter("mesh_instance_stream_elements", "Number of stream elements sent and received.");

  private HostFamilies() {}

  static List<MetricFamily> of(List<HostSnapshot> instances, Map<String, Long> hostRejections) {
    HostFamilies families = new HostFamilies();
    instances.forEach(families::add);
    Counter hostRejected =
        new Counter(
            "mesh_host_refused",
            "Number of calls rejected before an instance was selected, by reason.");
    hostRejections.forEach((reason, count) -> hostRejected.add(Labels.of("reason", reason), count));
    return List.of(
        families.queued,
        families.queueAge,
        families.inProgress,
        families.started,
        families.queueWait,
        families.serviceTime,
        families.errors,
        families.restarts,
        families.rejected,
        families.shadowRejected,
        families.limit,
        families.bound,
        families.boundUsed,
        families.overload,
        families.actors,
        families.dropped,
        families.streamsOpen,
        families.streams,
        families.elements,
        hostRejected);
  }

  private void add(HostSnapshot host) {
    InstanceLoad load = host.load();
    // The label is not named "instance", because Prometheus sets that label itself and would rename
    // ours.
    Labels labels =
        Labels.of("service", load.service(), "instance_id", Integer.toString(load.instance()));
    queued.add(labels, load.queued());
    queueAge.add(labels, load.queueAgeNanos() / 1e9);
    inProgress.add(labels, load.inProgress());
    started.add(labels, host.started());
    queueWait.add(labels, host.queueWait(), host.queueWaitNanos());
    serviceTime.add(labels, host.serviceTime(), host.serviceTimeNanos());
    errors.add(labels, host.errors());
    restarts.add(labels, host.restarts());
    streamsOpen.add(labels, host.streams().open());
    host.streams()
        .ended()
        .forEach((outcome, count) -> streams.add(labels.add("outcome", outcome), count));
    elements.add(labels, host.streams().elements());
    host.rejected().forEach((priority, counts) -> add(rejected, labels, priority, counts));
    host.shadowRejected()
        .forEach((priority, counts) -> add(shadowRejected, labels, priority, counts));
    overload.add(labels, load.overloadLevel());
    load.limits()
        .forEach((priority, max) -> limit.add(labels.add("priority", priority.name()), max));
    if (load.actors() > 0) {
      actors.add(labels, load.actors());
    }
    load.bounds().forEach(usage -> addLimit(usage, bound, boundUsed, labels));
    host.drops().forEach((reason, count) -> dropped.add(labels.add("reason", reason), count));
  }

  private static void add(
      Counter counter, Labels instance, Priority priority, Map<String, Long> byReason) {
    Labels labels = instance.add("priority", priority.name());
    byReason.forEach((reason, count) -> counter.add(labels.add("reason", reason), count));
  }

  /** Adds a fixed limit's value and usage to two gauges, labeled with the limit's name. */
  static void addLimit(HardLimitUsage usage, Gauge values, Gauge usages, Labels owner) {
    Labels labels = owner.add("limit", usage.limit());
    values.add(labels, usage.value());
    usages.add(labels, usage.used());
  }
}
