package io.actormesh.runtime.node.network;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.link.CallingNode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A lookup of the endpoint groups that a calling node belongs to. */
final class CallerGroupLookup implements Function<CallingNode, Optional<Predicate<String>>> {

  private final Supplier<Optional<Membership>> membership;
  private final Supplier<Groups> groups;

  CallerGroupLookup(Supplier<Optional<Membership>> membership, Supplier<Groups> groups) {
    this.membership = membership;
    this.groups = groups;
  }

  @Override
  public Optional<Predicate<String>> apply(CallingNode node) {
    return membership
        .get()
        .flatMap(
            current ->
                current.registry().snapshot().entry(new NodeId(node.address(), node.incarnation())))
        .map(entry -> new Memberships(groups.get(), entry.node()));
  }

  /**
   * The groups of a node under one policy. Nodes that no group can tell apart have equal values,
   * and a comparison does not visit the groups.
   */
  private record Memberships(Groups groups, String zone, String version, Map<String, String> labels)
      implements Predicate<String> {
    Memberships(Groups groups, NodeDescriptor node) {
      this(groups, node.zone(), node.version(), node.labels());
    }

    @Override
    public boolean test(String group) {
      return groups
          .find(group)
          .filter(selector -> selector.matches(zone, version, labels))
          .isPresent();
    }

    @Override
    public int hashCode() {
      return Objects.hash(zone, version, labels);
    }
  }
}
