package io.actormesh.testkit;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceEndpoint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;

/** Checks an individual node's view of the cluster and its services. */
final class MembershipViews {

  private MembershipViews() {}

  /**
   * Checks that the node routes calls to the expected number of instances. Returns a description of
   * the mismatch, or empty if the number is correct.
   */
  static Optional<String> checkInstances(MeshNode node, String service, int expected) {
    List<ServiceEndpoint> endpoints = node.services().lookup(service);
    long selectable = endpoints.stream().filter(ServiceEndpoint::selectable).count();
    return selectable == expected
        ? Optional.empty()
        : Optional.of(
            node.name() + " sees " + selectable + " selectable instances among " + endpoints);
  }

  /**
   * Checks that the node sees the expected number of members, all of them up and reachable. Returns
   * a description of the mismatch, or empty if there is none.
   */
  static Optional<String> checkMembers(MeshNode node, int expected) {
    CurrentClusterState state = state(node);
    List<Member> members = members(state);
    boolean healthy =
        members.size() == expected
            && state.getUnreachable().isEmpty()
            && members.stream().allMatch(member -> member.status() == MemberStatus.up());
    return healthy
        ? Optional.empty()
        : Optional.of(
            node.name()
                + " sees the members "
                + members
                + ", unreachable: "
                + state.getUnreachable());
  }

  /** Checks that a node sees each of the given nodes as up and reachable. */
  static Optional<String> checkReachable(MeshNode node, List<MeshNode> others) {
    CurrentClusterState state = state(node);
    List<UniqueAddress> reachable =
        members(state).stream()
            .filter(
                each ->
                    each.status() == MemberStatus.up() && !state.getUnreachable().contains(each))
            .map(Member::uniqueAddress)
            .toList();
    return others.stream()
        .filter(
            other -> !reachable.contains(Cluster.get(other.system()).selfMember().uniqueAddress()))
        .map(other -> node.name() + " does not see " + other.name() + " as a reachable member")
        .findFirst();
  }

  /**
   * Returns whether the surviving nodes make up no more than half of the members that {@code
   * observer} sees.
   */
  static boolean lacksMajority(Collection<MeshNode> survivors, MeshNode observer) {
    return survivors.size() * 2 <= members(state(observer)).size();
  }

  static Address address(MeshNode node) {
    return Cluster.get(node.system()).selfMember().address();
  }

  /** Uses the given node to mark the member at {@code address} as down. */
  static void down(MeshNode node, Address address) {
    Cluster.get(node.system()).manager().tell(new Down(address));
  }

  private static CurrentClusterState state(MeshNode node) {
    return Cluster.get(node.system()).state();
  }

  private static List<Member> members(CurrentClusterState state) {
    return StreamSupport.stream(state.getMembers().spliterator(), false).toList();
  }
}
