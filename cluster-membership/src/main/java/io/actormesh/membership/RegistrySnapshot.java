package io.actormesh.membership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of all nodes and services in this node's registry. Lookups are map reads,
 * except that the first service lookup builds the service index.
 *
 * <p>A snapshot contains only the entries of current cluster members, matched by incarnation, so it
 * excludes the entry of a removed or restarted process. It always contains this node's own entry.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class RegistrySnapshot {

  private final long version;
  private final NodeId self;
  private final SortedMap<NodeId, NodeEntry> entries;
  private final Set<NodeId> unreachable;
  private final Set<NodeId> leaving;
  private final Set<NodeId> candidates;

  /**
   * The service index. It is built lazily, because most snapshots are replaced before their first
   * lookup while a mesh is starting.
   */
  private volatile @Nullable Index index;

  private RegistrySnapshot(
      long version,
      NodeId self,
      SortedMap<NodeId, NodeEntry> entries,
      Set<NodeId> unreachable,
      Set<NodeId> leaving) {
    this.version = version;
    this.self = self;
    this.entries = entries;
    this.unreachable = unreachable;
    this.leaving = leaving;
    this.candidates = findCandidates(entries.values().stream(), unreachable, leaving);
  }

  /** The instances of each service, and the names of the singleton services. */
  private record Index(Map<String, List<ServiceInstance>> instances, Set<String> singletons) {}

  private Index index() {
    Index cached = index;
    if (cached == null) {
      cached =
          new Index(indexByService(entries.values(), candidates), singletonNames(entries.values()));
      index = cached;
    }
    return cached;
  }

  /** Returns a snapshot that contains only the local node's entry. */
  public static RegistrySnapshot initial(NodeEntry self) {
    return of(0, self.id(), Map.of(self.id(), self), Set.of(), Set.of());
  }

  /**
   * Creates a snapshot.
   *
   * @param version a number that increases with each snapshot that a node publishes
   * @param self the ID of the local node
   * @param entries the entries of the current members, by node ID
   * @param unreachable the members that are currently unreachable
   * @param leaving the members that are leaving the cluster
   */
  public static RegistrySnapshot of(
      long version,
      NodeId self,
      Map<NodeId, NodeEntry> entries,
      Set<NodeId> unreachable,
      Set<NodeId> leaving) {
    return new RegistrySnapshot(
        version,
        self,
        Collections.unmodifiableSortedMap(new TreeMap<>(entries)),
        Set.copyOf(unreachable),
        Set.copyOf(leaving));
  }

  /**
   * Returns the version, which increases with each snapshot of a node. Versions from different
   * nodes are not comparable.
   */
  public long version() {
    return version;
  }

  /** Returns the ID of the local node. */
  public NodeId self() {
    return self;
  }

  /** Returns an unmodifiable map of the current members' entries, ordered by node ID. */
  public SortedMap<NodeId, NodeEntry> entries() {
    return entries;
  }

  /**
   * Returns the entry of the given node, or empty if the node is not a member or its entry has not
   * arrived yet.
   */
  public Optional<NodeEntry> entry(NodeId node) {
    return Optional.ofNullable(entries.get(node));
  }

  /** Returns whether the node is starting, or has not published an entry yet. */
  public boolean isStarting(NodeId node) {
    return entry(node).map(NodeEntry::state).orElse(NodeState.STARTING) == NodeState.STARTING;
  }

  /**
   * Returns the members that are {@linkplain MembershipView#isUnreachableFromSelf unreachable} from
   * this node.
   */
  public Set<NodeId> unreachable() {
    return unreachable;
  }

  /**
   * Returns the members that are leaving or exiting the cluster, regardless of the state in their
   * entries.
   */
  public Set<NodeId> leaving() {
    return leaving;
  }

  /**
   * Returns the nodes that may receive new calls because they are ready, reachable and not leaving.
   */
  public Set<NodeId> candidateNodes() {
    return candidates;
  }

  /** Returns the names of all services that at least one member hosts. */
  public Set<String> services() {
    return index().instances().keySet();
  }

  /**
   * Returns all instances of a service, ordered by node, or an empty list if no node hosts the
   * service. Instances that accept no new calls are included but are not {@linkplain
   * ServiceInstance#selectable() selectable}.
   */
  public List<ServiceInstance> instances(String service) {
    return index().instances().getOrDefault(service, List.of());
  }

  /** Returns whether any member has registered the service as a singleton service. */
  public boolean isSingleton(String service) {
    return index().singletons().contains(service);
  }

  @Override
  public String toString() {
    return "RegistrySnapshot[version="
        + version
        + ", self="
        + self
        + ", entries="
        + entries.values()
        + ", unreachable="
        + unreachable
        + ", leaving="
        + leaving
        + "]";
  }

  private static Set<NodeId> findCandidates(
      Stream<NodeEntry> entries, Set<NodeId> unreachable, Set<NodeId> leaving) {
    Set<NodeId> excluded = new HashSet<>(unreachable);
    excluded.addAll(leaving);
    return entries
        .filter(entry -> entry.state() == NodeState.READY && !excluded.contains(entry.id()))
        .map(NodeEntry::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Set<String> singletonNames(Collection<NodeEntry> entries) {
    return entries.stream()
        .flatMap(entry -> entry.services().values().stream())
        .filter(ServiceEntry::single)
        .map(ServiceEntry::service)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Map<String, List<ServiceInstance>> indexByService(
      Iterable<NodeEntry> entries, Set<NodeId> candidates) {
    Map<String, List<ServiceInstance>> index = new TreeMap<>();
    for (NodeEntry entry : entries) {
      boolean candidate = candidates.contains(entry.id());
      entry.services().values().forEach(service -> add(index, entry, service, candidate));
    }
    index.replaceAll((service, serviceInstances) -> List.copyOf(serviceInstances));
    return Map.copyOf(index);
  }

  private static void add(
      Map<String, List<ServiceInstance>> index,
      NodeEntry node,
      ServiceEntry service,
      boolean candidate) {
    List<ServiceInstance> serviceInstances =
        index.computeIfAbsent(service.service(), name -> new ArrayList<>());
    for (InstanceEntry instance : service.instances()) {
      boolean selectable = candidate && instance.state() == InstanceState.READY;
      serviceInstances.add(new ServiceInstance(node, service, instance, selectable));
    }
  }
}
