package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.plan.Hosting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A conflict between this node's version of a service and the version that other nodes already
 * host. The versions have incompatible contracts or different placements.
 *
 * @param problem a description of the conflict and how to resolve it
 * @param nodes one line per conflicting node, describing the difference
 */
record ContractConflict(String problem, List<String> nodes) {

  /**
   * Compares a service with the services of the same name in the registry, and returns the
   * conflict, if any.
   */
  static Optional<ContractConflict> find(Hosting<?> hosting, RegistrySnapshot snapshot) {
    return findPlacementConflict(hosting, snapshot).or(() -> findSchemaConflict(hosting, snapshot));
  }

  /** Creates an exception that reports this conflict. */
  StartException toException() {
    return new StartException(problem, nodes, null);
  }

  /** Returns a single-line description of the conflict. */
  @Override
  public String toString() {
    return problem + " (" + String.join("; ", nodes) + ")";
  }

  /**
   * Returns the schema conflict, if any. Draining nodes accept no new calls, so their contracts
   * need not be compatible and are ignored.
   */
  private static Optional<ContractConflict> findSchemaConflict(
      Hosting<?> hosting, RegistrySnapshot snapshot) {
    ServiceContract<?> contract = hosting.contract();
    Map<String, Optional<String>> resultsBySchema = new HashMap<>();
    return collectConflicts(
        "The contract of service '"
            + contract.name()
            + "' is incompatible with the version hosted on other nodes. Add fields instead of"
            + " changing the type of a field, or rename the new contract.",
        remoteEntries(contract.name(), snapshot, node -> node.state() != NodeState.DRAINING),
        remote ->
            resultsBySchema.computeIfAbsent(
                remote.schema(),
                schema -> SchemaCompatibility.findIncompatibility(contract.schema(), schema)));
  }

  /**
   * Returns the placement conflict, if any. Draining nodes are included because they may still run
   * a singleton or an entity that must be unique in the cluster.
   */
  static Optional<ContractConflict> findPlacementConflict(
      Hosting<?> hosting, RegistrySnapshot snapshot) {
    String service = hosting.contract().name();
    boolean single = hosting.placement().isSingle();
    return collectConflicts(
        "Service '"
            + service
            + "' has a different placement on other nodes. To change the placement, first stop all"
            + " nodes that host the service.",
        remoteEntries(service, snapshot, node -> true),
        remote ->
            remote.single() == single
                ? compareKeyFields(hosting, remote)
                : Optional.of(single ? "not hosted as a singleton" : "hosted as a singleton"));
  }

  /**
   * Compares the key field of the local service with that of the same service on another node. If
   * they differ, returns a description of the remote service, such as {@code keyed by cartId} or
   * {@code not keyed}. Returns empty if they match, or if the other node runs no instances, because
   * only instances publish their key field.
   */
  private static Optional<String> compareKeyFields(Hosting<?> hosting, ServiceEntry remote) {
    String localField = hosting.keyed().map(KeyedPlacement::field).orElse("");
    return remote.instances().stream()
        .map(
            instance ->
                HeldPartitions.parse(instance.labels().getOrDefault(HeldPartitions.LABEL, "")))
        .map(keys -> keys.map(HeldPartitions::field).orElse(""))
        .filter(field -> !field.equals(localField))
        .findFirst()
        .map(field -> field.isEmpty() ? "not keyed" : "keyed by " + field);
  }

  private static Map<String, ServiceEntry> remoteEntries(
      String service, RegistrySnapshot snapshot, Predicate<NodeEntry> nodeFilter) {
    Map<String, ServiceEntry> others = new HashMap<>();
    for (NodeEntry node : snapshot.entries().values()) {
      ServiceEntry remote = node.services().get(service);
      if (remote != null && !node.id().equals(snapshot.self()) && nodeFilter.test(node)) {
        others.put(node.node().name(), remote);
      }
    }
    return others;
  }

  private static Optional<ContractConflict> collectConflicts(
      String problem,
      Map<String, ServiceEntry> others,
      Function<ServiceEntry, Optional<String>> comparison) {
    List<String> conflicts = new ArrayList<>();
    others.forEach(
        (node, remote) ->
            comparison
                .apply(remote)
                .ifPresent(difference -> conflicts.add("node " + node + ": " + difference)));
    conflicts.sort(null);
    return conflicts.isEmpty()
        ? Optional.empty()
        : Optional.of(new ContractConflict(problem, List.copyOf(conflicts)));
  }
}
