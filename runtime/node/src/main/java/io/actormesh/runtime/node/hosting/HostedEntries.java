package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.instance.InstanceChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Functions that update this node's registry entry when a hosted instance changes. */
public final class HostedEntries {

  private static final int WEIGHT = 1;

  private HostedEntries() {}

  /**
   * Returns a function that applies an instance's state change to the node's registry entry.
   *
   * @param unhealthyReason supplies the reason why the service is unhealthy on this node, if any;
   *     evaluated when the function is applied
   */
  static UnaryOperator<NodeEntry> updateFor(
      InstanceChange change, Supplier<Optional<String>> unhealthyReason) {
    InstanceEntry ready = new InstanceEntry(change.instance(), InstanceState.READY, WEIGHT);
    return switch (change.state()) {
      case READY ->
          entry ->
              withInstance(entry, change, Optional.of(withHealth(ready, unhealthyReason.get())));
      case DRAINING ->
          entry ->
              withInstance(entry, change, Optional.of(ready.withState(InstanceState.SERVING, "")));
      case REPLACED ->
          entry ->
              withInstance(entry, change, Optional.of(ready.withState(InstanceState.REPLACED, "")));
      case GONE -> entry -> withInstance(entry, change, Optional.empty());
    };
  }

  /**
   * Returns a copy of the registry entry in which a service's instances are marked ready or
   * unhealthy. Instances that are draining or being replaced keep their state. A replaced instance
   * receives the health status when it becomes ready again.
   *
   * @param unhealthyReason the reason why the service is unhealthy on this node, or empty if it is
   *     healthy
   */
  static NodeEntry withHealth(NodeEntry entry, String service, Optional<String> unhealthyReason) {
    return mapInstances(entry, service, instance -> withHealth(instance, unhealthyReason));
  }

  private static InstanceEntry withHealth(
      InstanceEntry instance, Optional<String> unhealthyReason) {
    if (instance.state() == InstanceState.SERVING || instance.state() == InstanceState.REPLACED) {
      return instance;
    }
    return unhealthyReason
        .map(reason -> instance.withState(InstanceState.UNHEALTHY, reason))
        .orElseGet(() -> instance.withState(InstanceState.READY, ""));
  }

  /**
   * Returns a copy of the registry entry in which all instances of a service are marked as
   * draining, so that they receive no new calls.
   */
  static NodeEntry withDraining(NodeEntry entry, String service) {
    return mapInstances(
        entry,
        service,
        instance ->
            instance.state() == InstanceState.REPLACED
                ? instance
                : instance.withState(InstanceState.SERVING, ""));
  }

  private static NodeEntry mapInstances(
      NodeEntry entry, String service, UnaryOperator<InstanceEntry> change) {
    ServiceEntry existing = entry.services().get(service);
    if (existing == null) {
      return entry;
    }
    List<InstanceEntry> changed = existing.instances().stream().map(change).toList();
    return entry.withService(
        new ServiceEntry(service, existing.schema(), changed, existing.single()));
  }

  /**
   * Returns a copy of the registry entry that lists a singleton service without any instances. This
   * marks the node as a candidate for running the singleton.
   */
  static NodeEntry withSingletonCandidate(NodeEntry entry, ServiceContract<?> contract) {
    return entry.withService(new ServiceEntry(contract.name(), contract.schema(), List.of(), true));
  }

  /**
   * Returns a copy of the registry entry that marks the node as ready and contains the given
   * descriptor. By this stage of startup, the descriptor includes all bound ports.
   */
  public static NodeEntry withReadyDescriptor(NodeEntry entry, NodeDescriptor descriptor) {
    return new NodeEntry(descriptor, NodeState.READY, entry.revision(), entry.services());
  }

  private static NodeEntry withInstance(
      NodeEntry entry, InstanceChange change, Optional<InstanceEntry> updated) {
    ServiceEntry existing = entry.services().get(change.service());
    List<InstanceEntry> instances = new ArrayList<>();
    if (existing != null) {
      existing.instances().stream()
          .filter(instance -> instance.id() != change.instance())
          .forEach(instances::add);
    }
    updated.ifPresent(instances::add);
    boolean single = existing != null && existing.single();
    if (instances.isEmpty() && !single) {
      return entry.withoutService(change.service());
    }
    instances.sort((a, b) -> Integer.compare(a.id(), b.id()));
    return entry.withService(
        new ServiceEntry(change.service(), change.schema(), instances, single));
  }
}
