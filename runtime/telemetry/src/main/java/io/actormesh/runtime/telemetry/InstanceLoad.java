package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import java.util.List;
import java.util.Map;

/**
 * The current load of a hosted instance.
 *
 * @param service the service name
 * @param instance the instance number on this node
 * @param queued the number of queued calls
 * @param inProgress the number of calls that have started but not completed
 * @param queueAgeNanos the time that the oldest queued call has been waiting, or 0 if the queue is
 *     empty
 * @param overloadLevel the number of priority sublevels (out of 512) that callers should shed
 * @param limits the current maximum number of queued and running calls, by priority; empty if the
 *     instance is not overloaded
 * @param bounds the fixed limits, which apply regardless of the load, and their usage
 * @param actors the number of entities in memory, or 0 if the service is not keyed
 */
public record InstanceLoad(
    String service,
    int instance,
    int queued,
    int inProgress,
    long queueAgeNanos,
    int overloadLevel,
    Map<Priority, Integer> limits,
    List<HardLimitUsage> bounds,
    int actors) {

  public InstanceLoad {
    limits = Map.copyOf(limits);
    bounds = List.copyOf(bounds);
  }

  /** Creates the load of an instance that is not overloaded. */
  public InstanceLoad(
      String service, int instance, int queued, int inProgress, long queueAgeNanos) {
    this(service, instance, queued, inProgress, queueAgeNanos, 0, Map.of(), List.of(), 0);
  }

  InstanceId id() {
    return new InstanceId(service, instance);
  }

  void writeMetrics(MetricWriter out) {
    out.gauge("mesh_instance_queued", "Number of calls in the instance's queue.", queued);
    out.gauge(
        "mesh_instance_queue_age_seconds",
        "Age of the oldest queued call. A rising value is an early sign of overload.",
        queueAgeNanos / 1e9);
    out.gauge(
        "mesh_instance_in_progress",
        "Number of calls that have started but not completed.",
        inProgress);
    out.gauge(
        "mesh_instance_overload_level",
        "Number of priority sublevels (out of 512, lowest first) that callers should shed.",
        overloadLevel);
    out.gauges(
        "mesh_instance_limit",
        "Current maximum number of queued and running calls, summed over the limited"
            + " operations. The algorithms `auto` and `adaptive` report it only during overload,"
            + " and `fixed` never does.",
        "priority",
        limits);
    if (actors > 0) {
      out.gauge(
          "mesh_instance_actors",
          "Number of entities in memory. Absent if there are none.",
          actors);
    }
    for (HardLimitUsage bound : bounds) {
      MetricWriter limit = out.with("limit", bound.limit());
      limit.gauge(
          "mesh_instance_bound",
          "Configured value of each fixed limit of the instance.",
          bound.value());
      limit.gauge(
          "mesh_instance_bound_used",
          "Current usage of each fixed limit of the instance.",
          bound.used());
    }
  }
}
