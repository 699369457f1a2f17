package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.InstanceLoad;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The status of a hosted service.
 *
 * @param service the service name
 * @param schema the service's schema
 * @param execution the threads on which the instances run
 * @param draining whether the service is draining and rejects new calls
 * @param instances the status of each instance, ordered by instance ID
 */
public record HostedServiceStatus(
    String service,
    String schema,
    ExecutionModel execution,
    boolean draining,
    List<InstanceStatus> instances) {

  public HostedServiceStatus {
    instances = List.copyOf(instances);
  }

  /** The lifecycle state of an instance. */
  public enum Lifecycle {
    /** The instance's first actor is starting. */
    STARTING,
    /** The instance is serving calls. */
    READY,
    /** The instance's actor has failed or stopped, and will be restarted after a backoff. */
    REPLACING,
    /** The instance has stopped permanently. */
    STOPPED
  }

  /**
   * The status of one instance.
   *
   * @param id the instance ID on this node, starting at 0
   * @param lifecycle the lifecycle state
   * @param started the number of calls that have started but not completed
   * @param queued the number of queued calls
   * @param queuedBytes the total size of the encoded requests in the queue
   * @param oldestQueued the age of the oldest queued call, or zero if the queue is empty
   * @param utilizationPermille the recent fraction of time that the instance was busy, from 0 to
   *     1000
   * @param streams the number of open request and reply streams
   * @param restarts the number of times that the instance's actor was restarted
   * @param unanswered the number of started calls that had no reply at their deadline
   * @param overloadLevel the overload level that the instance sends to callers in load reports
   * @param limits the current adaptive limit on queued and running calls for each priority;
   *     unlimited priorities are omitted
   * @param hardLimits the usage of the fixed limits, which apply regardless of load
   * @param actors the number of entities in memory, or 0 if the service is not keyed
   */
  public record InstanceStatus(
      int id,
      Lifecycle lifecycle,
      int started,
      int queued,
      long queuedBytes,
      Duration oldestQueued,
      int utilizationPermille,
      int streams,
      long restarts,
      long unanswered,
      int overloadLevel,
      Map<Priority, Integer> limits,
      List<HardLimitUsage> hardLimits,
      int actors) {

    public InstanceStatus {
      limits = Map.copyOf(limits);
      hardLimits = List.copyOf(hardLimits);
    }
  }

  /** Returns the load of every instance of the given services, for the metrics. */
  public static List<InstanceLoad> loads(List<HostedServiceStatus> services) {
    return services.stream().flatMap(HostedServiceStatus::loads).toList();
  }

  private static Stream<InstanceLoad> loads(HostedServiceStatus service) {
    return service.instances().stream().map(instance -> load(service.service(), instance));
  }

  private static InstanceLoad load(String service, InstanceStatus instance) {
    return new InstanceLoad(
        service,
        instance.id(),
        instance.queued(),
        instance.started(),
        instance.oldestQueued().toNanos(),
        instance.overloadLevel(),
        instance.limits(),
        instance.hardLimits(),
        instance.actors());
  }
}
