package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The configuration layers of a service. Immutable. */
final class ServiceLayers {

  static final List<PolicyKey<?, ?>> KEYS = keys();

  private final SettingsLayer service;
  private final Map<String, SettingsLayer> operations;

  private ServiceLayers(SettingsLayer service, Map<String, SettingsLayer> operations) {
    this.service = service;
    this.operations = operations;
  }

  static ServiceLayers none() {
    return new ServiceLayers(SettingsLayer.EMPTY, Map.of());
  }

  static ServiceLayers read(StrictConfig section) {
    SettingsLayer service = SettingsLayer.read(section, KEYS, Level.SERVICE);
    Map<String, SettingsLayer> operations = new TreeMap<>();
    StrictConfig byName = section.section("operations");
    for (String name : byName.names()) {
      StrictConfig operation = byName.section(name);
      operations.put(name, SettingsLayer.read(operation, PolicyKeys.OPERATION, Level.OPERATION));
    }
    return new ServiceLayers(service, operations);
  }

  SettingsLayer service() {
    return service;
  }

  /**
   * Resolves the policy of a service. The precedence is the operation's section, the service's
   * section, the contract, and finally the defaults.
   */
  ResolvedPolicy resolve(
      String name, SettingsLayer defaults, Map<String, OperationDefaults> contract) {
    Set<String> names = new TreeSet<>(operations.keySet());
    names.addAll(contract.keySet());
    Map<String, SettingsLayer> resolved = new TreeMap<>();
    for (String operation : names) {
      OperationDefaults declared = contract.get(operation);
      SettingsLayer operationLayer = operations.getOrDefault(operation, SettingsLayer.EMPTY);
      SettingsLayer fromContract =
          declared == null ? SettingsLayer.EMPTY : SettingsLayer.of(declared);
      resolved.put(
          operation,
          operationLayer.withFallback(service).withFallback(fromContract).withFallback(defaults));
    }
    return new ResolvedPolicy(
        name, service.withFallback(defaults), Collections.unmodifiableMap(resolved));
  }

  /** Returns the operations that have a section in the configuration. */
  Set<String> operations() {
    return operations.keySet();
  }

  private static List<PolicyKey<?, ?>> keys() {
    List<PolicyKey<?, ?>> keys = new ArrayList<>(PolicyKeys.SERVICE);
    keys.addAll(PolicyKeys.OPERATION);
    return List.copyOf(keys);
  }

  boolean setsDeadline(String operation) {
    return service.has(PolicyKeys.DEADLINE)
        || operations.getOrDefault(operation, SettingsLayer.EMPTY).has(PolicyKeys.DEADLINE);
  }
}
