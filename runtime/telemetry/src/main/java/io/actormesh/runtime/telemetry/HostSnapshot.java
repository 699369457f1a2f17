package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import java.util.Map;

/**
 * A snapshot of the counters of a hosted instance.
 *
 * @param load the current load of the instance
 * @param queueWait the histogram of the time that started calls spent in the queue
 * @param queueWaitNanos the total time that started calls spent in the queue
 * @param serviceTime the histogram of the processing time of completed calls
 * @param serviceTimeNanos the total processing time of completed calls
 * @param recent the recent rates and service times, in which only application errors count as
 *     failures
 * @param errors the number of calls that completed with an application error
 * @param restarts the number of times that the instance was replaced after it failed or stopped
 * @param rejected the number of calls that completed without a reply, by priority and reason
 * @param shadowRejected the number of calls that a limit would have rejected but that were admitted
 *     in shadow mode
 * @param drops the number of dropped replies and accepted one-way calls, by reason
 * @param streams the counters of the request and reply streams
 */
public record HostSnapshot(
    InstanceLoad load,
    LatencyDistribution queueWait,
    long queueWaitNanos,
    LatencyDistribution serviceTime,
    long serviceTimeNanos,
    RecentSnapshot recent,
    long errors,
    long restarts,
    Map<Priority, Map<String, Long>> rejected,
    Map<Priority, Map<String, Long>> shadowRejected,
    Map<String, Long> drops,
    StreamSnapshot streams) {

  public HostSnapshot {
    rejected = Map.copyOf(rejected);
    shadowRejected = Map.copyOf(shadowRejected);
    drops = Map.copyOf(drops);
  }

  /** Returns the number of calls that completed without a reply, by reason. */
  public Map<String, Long> rejectionsByReason() {
    return PriorityCounters.total(rejected);
  }

  /** Returns the number of calls that have started since the instance was first hosted. */
  public long started() {
    return queueWait.count();
  }

  void writeMetrics(MetricWriter node) {
    // Prometheus sets the label "instance" itself, and would rename ours.
    MetricWriter out = node.with("service", load.service()).with("instance_id", load.instance());
    load.writeMetrics(out);
    out.counter("mesh_instance_started", "Number of calls started.", started());
    out.histogram(
        "mesh_instance_queue_wait_seconds",
        "Time spent in the queue by started calls.",
        queueWait,
        queueWaitNanos / 1e9);
    out.histogram(
        "mesh_instance_service_time_seconds",
        "Time from the start of a call to its reply or failure.",
        serviceTime,
        serviceTimeNanos / 1e9);
    out.counter(
        "mesh_instance_errors",
        "Number of calls that completed with an application error.",
        errors);
    out.counter(
        "mesh_instance_restarts",
        "Number of restarts after the instance failed or stopped.",
        restarts);
    rejected.forEach(
        (priority, counts) ->
            out.with("priority", priority.name())
                .counters(
                    "mesh_instance_refused",
                    "Number of calls that were rejected or failed without a reply, by refusal reason.",
                    "reason",
                    counts));
    shadowRejected.forEach(
        (priority, counts) ->
            out.with("priority", priority.name())
                .counters(
                    "mesh_instance_spared",
                    "Number of calls that exceeded a limit in shadow mode. `reason` is `overload`.",
                    "reason",
                    counts));
    out.counters(
        "mesh_instance_dropped",
        "Number of dropped replies and one-way calls. `reason` is `SECOND_REPLY`,"
            + " `LATE_REPLY` (the call had already failed) or `ABANDONED` (a one-way call was"
            + " lost with its instance).",
        "reason",
        drops);
    out.gauge(
        "mesh_instance_streams_open", "Number of open request and reply streams.", streams.open());
    out.counters(
        "mesh_instance_streams",
        "Number of terminated streams. `outcome` is `OK` or a stream fault.",
        "outcome",
        streams.ended());
    out.counter(
        "mesh_instance_stream_elements",
        "Number of stream elements sent and received.",
        streams.elements());
  }
}
