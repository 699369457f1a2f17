package io.actormesh.runtime.check;

import java.util.List;
import java.util.Map;

/**
 * A snapshot of one service.
 *
 * @param instances the total number of instances
 * @param ready the number of instances that accept calls
 * @param panic whether the service is in panic mode, in which calls are sent to all instances
 *     regardless of health
 * @param schemas the contract schema on each hosting node, keyed by node name
 * @param medianMicros the median service time on each node that has served calls recently
 * @param injectsFaults whether the service's policy has {@code faults} rules
 * @param keyed whether the service runs one entity per key
 * @param differences the configured settings that differ between the hosting nodes
 */
public record ServiceSnapshot(
    String name,
    int instances,
    int ready,
    boolean panic,
    Map<String, String> schemas,
    CallOutcomes calls,
    Map<String, Double> medianMicros,
    boolean injectsFaults,
    boolean keyed,
    List<SettingDifference> differences) {

  public ServiceSnapshot {
    schemas = Map.copyOf(schemas);
    medianMicros = Map.copyOf(medianMicros);
    differences = List.copyOf(differences);
  }
}
