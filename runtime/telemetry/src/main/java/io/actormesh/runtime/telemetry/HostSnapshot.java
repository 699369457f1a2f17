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
}
