package io.actormesh.runtime.node.port;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Explains why a node or an instance is in its current state, and when it entered that state. */
final class StateExplanations {

  /**
   * The explanation of the state of a node or an instance.
   *
   * @param reason the reason why the node or instance receives no calls, or an empty string if it
   *     is available
   * @param since the time at which the node or instance entered its current state
   */
  record Explanation(String reason, Instant since) {}

  private final MembershipView members;
  private final RegistrySnapshot registry;
  private final ToLongFunction<NodeId> unusableSince;
  private final LongFunction<Instant> toInstant;

  /**
   * Creates an instance that explains the states in the given membership and registry snapshots.
   *
   * @param unusableSince returns the ticker time at which the link to a node became unusable
   * @param toInstant converts a ticker reading to wall-clock time
   */
  StateExplanations(
      MembershipView members,
      RegistrySnapshot registry,
      ToLongFunction<NodeId> unusableSince,
      LongFunction<Instant> toInstant) {
    this.unusableSince = unusableSince;
    this.members = members;
    this.registry = registry;
    this.toInstant = toInstant;
  }

  /** Explains the state of a cluster member. */
  Explanation explain(Member member) {
    if (!member.reachable()) {
      return new Explanation(unreachableReason(member.id()), member.since());
    }
    if (!member.status().isActive()) {
      boolean down = member.status() == MemberStatus.DOWN;
      return new Explanation(down ? "marked as down" : "leaving", member.since());
    }
    return registry
        .entry(member.id())
        .map(StateExplanations::explainEntry)
        .orElseGet(() -> new Explanation("no registry entry yet", member.since()));
  }

  private static Explanation explainEntry(NodeEntry entry) {
    String reason =
        switch (entry.state()) {
          case READY -> "";
          case STARTING -> "starting";
          case DRAINING -> "draining";
        };
    return new Explanation(reason, Instant.ofEpochMilli(entry.sinceMillis()));
  }

  /** Explains the state of an instance of a service. */
  Explanation explain(Endpoint endpoint, String service) {
    if (endpoint.info().state() == EndpointState.READY) {
      return explainReadyEndpoint(endpoint, service);
    }
    NodeId node = new NodeId(endpoint.id().node(), endpoint.id().incarnation());
    return members
        .member(node)
        .map(this::explain)
        .filter(explanation -> !explanation.reason().isEmpty())
        .orElseGet(() -> new Explanation(endpoint.exclusion(), since(node, service, endpoint)));
  }

  /**
   * Explains the state of an instance that is ready according to the registry. This node may still
   * exclude the instance because its link is unusable or it was ejected.
   */
  private Explanation explainReadyEndpoint(Endpoint endpoint, String service) {
    NodeId node = new NodeId(endpoint.id().node(), endpoint.id().incarnation());
    if (!endpoint.health().usable()) {
      Instant since = toInstant.apply(unusableSince.applyAsLong(node));
      return new Explanation(endpoint.health().trouble(), since);
    }
    var ejection = endpoint.ejection().state();
    if (ejection.out()) {
      return new Explanation(ejection.reason(), toInstant.apply(ejection.sinceNanos()));
    }
    return new Explanation("", since(node, service, endpoint));
  }

  /** Returns the time of the most recent state change of either the instance or its node. */
  private Instant since(NodeId node, String service, Endpoint endpoint) {
    Optional<NodeEntry> entry = registry.entry(node);
    long instanceMillis =
        entry.stream()
            .map(value -> value.services().get(service))
            .flatMap(value -> value == null ? Stream.empty() : value.instances().stream())
            .filter(candidate -> candidate.id() == endpoint.id().instance())
            .mapToLong(InstanceEntry::sinceMillis)
            .findFirst()
            .orElse(0);
    return Instant.ofEpochMilli(
        Math.max(instanceMillis, entry.map(NodeEntry::sinceMillis).orElse(0L)));
  }

  private String unreachableReason(NodeId node) {
    List<String> observers = unreachableFor(node);
    return observers.isEmpty()
        ? "unreachable"
        : "unreachable according to " + String.join(", ", observers);
  }

  /** Returns the names of the nodes that consider the given node unreachable. */
  List<String> unreachableFor(NodeId node) {
    return members.unreachableFor(node).stream().map(this::name).sorted().toList();
  }

  /** Returns the name of a node, or its address if it has no registry entry. */
  String name(NodeId node) {
    return registry
        .entry(node)
        .map(NodeEntry::node)
        .map(NodeDescriptor::name)
        .orElse(node.address());
  }
}
