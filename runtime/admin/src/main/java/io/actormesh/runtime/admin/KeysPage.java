package io.actormesh.runtime.admin;

import io.actormesh.router.keyed.HeldPartitions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The response body of {@code /mesh/v1/services/{name}/keys}: the placement of a keyed service's
 * partitions.
 *
 * @param field the message field that contains the key, or "key" if the messages contain no key
 * @param partitions the total number of partitions
 * @param nodes the nodes that own partitions or are eligible to own them
 * @param unplaced the partitions that are currently not assigned to any node
 * @param key the location of the requested key, or null if no key was requested
 * @param missing the nodes whose statistics are not included
 */
record KeysPage(
    String service,
    String field,
    int partitions,
    List<Owner> nodes,
    String unplaced,
    @Nullable Key key,
    List<String> missing) {

  /**
   * The partitions and the load of one node.
   *
   * @param held the partitions that the node owns, such as {@code 0-15,17}
   * @param partitions the number of partitions that the node owns
   * @param hosted the load and the number of entities in memory, or null if the node did not
   *     respond
   */
  record Owner(
      String endpoint,
      String node,
      String held,
      int partitions,
      @Nullable InstanceSummary hosted) {}

  /**
   * The location of a key.
   *
   * @param endpoint the endpoint that owns the key's partition, or an empty string if the partition
   *     is unassigned
   */
  record Key(String key, int partition, String endpoint, String because) {}

  /** Creates the response body, or returns empty if the service is not keyed. */
  static Optional<KeysPage> of(
      ServiceView service, Optional<String> requestedKey, MeshStats stats) {
    ServicePage page = ServicePage.of(service, StatsScope.MESH, stats);
    List<Owner> owners = new ArrayList<>();
    HeldPartitions first = null;
    BitSet placed = new BitSet();
    for (ServicePage.Endpoint endpoint : page.endpoints()) {
      Optional<HeldPartitions> held = held(endpoint.view());
      if (held.isPresent()) {
        first = first == null ? held.get() : first;
        placed.or(held.get().held());
        owners.add(owner(endpoint, held.get()));
      }
    }
    if (first == null) {
      return Optional.empty();
    }
    BitSet unplaced = new BitSet();
    unplaced.set(0, first.partitions());
    unplaced.andNot(placed);
    HeldPartitions partitioning = first;
    return Optional.of(
        new KeysPage(
            service.name(),
            HeldPartitions.keyName(first.field()),
            first.partitions(),
            owners,
            HeldPartitions.ranges(unplaced),
            requestedKey.map(key -> find(key, partitioning, service)).orElse(null),
            page.missing()));
  }

  private static Optional<HeldPartitions> held(EndpointView endpoint) {
    return HeldPartitions.parse(endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""));
  }

  private static Owner owner(ServicePage.Endpoint endpoint, HeldPartitions held) {
    EndpointView view = endpoint.view();
    return new Owner(
        view.endpoint(),
        view.node(),
        HeldPartitions.ranges(held.held()),
        held.held().cardinality(),
        endpoint.hosted());
  }

  private static Key find(String key, HeldPartitions partitioning, ServiceView service) {
    int partition = HeldPartitions.partitionOf(key, partitioning.partitions());
    String endpoint =
        service.endpoints().stream()
            .filter(each -> held(each).filter(held -> held.held().get(partition)).isPresent())
            .map(EndpointView::endpoint)
            .findFirst()
            .orElse("");
    String explanation =
        "The key hashes to partition " + partition + " of " + partitioning.partitions();
    return new Key(
        key,
        partition,
        endpoint,
        explanation
            + (endpoint.isEmpty()
                ? ", which is currently not assigned to any node. Calls wait until it is assigned."
                : ", which is owned by " + endpoint + "."));
  }
}
