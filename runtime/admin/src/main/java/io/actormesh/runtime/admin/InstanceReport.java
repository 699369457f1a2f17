package io.actormesh.runtime.admin;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.HostSnapshot;
import io.actormesh.runtime.telemetry.LatencyDistribution;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The statistics of a hosted instance, as exchanged between nodes.
 *
 * @param service the service name
 * @param instance the instance number on the hosting node
 * @param queued the number of queued calls
 * @param queueAgeMicros the time that the oldest queued call has been waiting
 * @param inProgress the number of calls that have started but not completed
 * @param started the total number of started calls
 * @param ended the number of started calls that have completed with a reply or a failure
 * @param errors the number of calls that completed with an application error
 * @param restarts the number of restarts after a failure
 * @param refusals the number of calls that completed without a reply, by reason
 * @param refused the same calls as {@code refusals}, grouped by priority and then by reason
 * @param drops the number of dropped replies and one-way calls, by reason
 * @param streamsOpen the number of open request and reply streams
 * @param streams the total number of request and reply streams since the instance was first hosted
 * @param streamElements the total number of elements in those streams
 * @param overloadLevel how many of the 512 priority sublevels callers should shed, starting with
 *     the least important; 0 if the instance is not overloaded
 * @param limits the current maximum number of queued and running calls, by priority; empty if no
 *     limit is active
 * @param bounds the hard limits and their current usage
 * @param actors the number of entities in memory, or 0 if the service is not keyed
 * @param endedPerSecond the rate of completed calls over the last 10 s
 * @param recent the histogram of recent service times, in the format of {@link
 *     LatencyDistribution#sparse}
 */
public record InstanceReport(
    String service,
    int instance,
    long queued,
    long queueAgeMicros,
    long inProgress,
    long started,
    long ended,
    long errors,
    long restarts,
    Map<String, Long> refusals,
    Map<String, Map<String, Long>> refused,
    Map<String, Long> drops,
    long streamsOpen,
    long streams,
    long streamElements,
    int overloadLevel,
    Map<String, Integer> limits,
    List<HardLimitUsage> bounds,
    int actors,
    double endedPerSecond,
    List<Long> recent) {

  public InstanceReport {
    refusals = Map.copyOf(refusals);
    drops = Map.copyOf(drops);
    refused = Map.copyOf(refused);
    limits = Map.copyOf(limits);
    bounds = List.copyOf(bounds);
    recent = List.copyOf(recent);
  }

  static InstanceReport of(HostSnapshot host) {
    return new InstanceReport(
        host.load().service(),
        host.load().instance(),
        host.load().queued(),
        host.load().queueAgeNanos() / 1000,
        host.load().inProgress(),
        host.started(),
        host.serviceTime().count(),
        host.errors(),
        host.restarts(),
        host.rejectionsByReason(),
        byPriorityName(host.rejected()),
        host.drops(),
        host.streams().open(),
        host.streams().opened(),
        host.streams().elements(),
        host.load().overloadLevel(),
        byPriorityName(host.load().limits()),
        host.load().bounds(),
        host.load().actors(),
        host.recent().callsPerSecond(),
        host.recent().latency().sparse());
  }

  private static <V> Map<String, V> byPriorityName(Map<Priority, V> byPriority) {
    Map<String, V> result = new TreeMap<>();
    byPriority.forEach((priority, value) -> result.put(priority.name(), value));
    return result;
  }
}
