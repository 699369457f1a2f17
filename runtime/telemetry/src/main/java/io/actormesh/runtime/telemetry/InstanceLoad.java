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
}
