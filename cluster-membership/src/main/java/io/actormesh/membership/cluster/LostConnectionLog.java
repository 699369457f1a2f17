package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Records which connections failed while this node was a member, so that the node can explain why
 * it was removed from the cluster.
 */
final class LostConnectionLog implements Consumer<MembershipView> {

  private final Supplier<Map<String, String>> names;
  private final BooleanSupplier starved;
  private volatile String lastDescription = "";

  /**
   * Creates an empty log.
   *
   * @param names supplies the node names by cluster address
   */
  LostConnectionLog(Supplier<Map<String, String>> names, BooleanSupplier starved) {
    this.names = names;
    this.starved = starved;
  }

  @Override
  public void accept(MembershipView view) {
    boolean member =
        view.selfMember()
            .map(Member::status)
            .filter(status -> status != MemberStatus.DOWN)
            .isPresent();
    // Keep the last description after this node is removed, because all other nodes are unreachable
    // from then on.
    if (member) {
      lastDescription = describe(view, names.get());
    }
  }

  /**
   * Returns a sentence that describes the connection failures that this node observed most
   * recently.
   */
  String describe() {
    if (starved.getAsBoolean()) {
      return ("The node was paused or starved of CPU time, so its heartbeats were late. Check its CPU limit and GC pauses. "
              + lastDescription)
          .strip();
    }
    return lastDescription.isEmpty()
        ? "The node observed no connection failures, so it was either paused or restarted"
            + " elsewhere."
        : lastDescription;
  }

  private static String describe(MembershipView view, Map<String, String> names) {
    TreeSet<String> pairs = new TreeSet<>();
    for (Member member : view.members()) {
      for (NodeId observer : view.unreachableFor(member.id())) {
        String observerName = name(observer, names);
        String memberName = name(member.id(), names);
        pairs.add(
            observerName.compareTo(memberName) < 0
                ? observerName + " and " + memberName
                : memberName + " and " + observerName);
      }
    }
    return pairs.isEmpty()
        ? ""
        : pairs.stream().collect(Collectors.joining("; ", "Connectivity was lost between ", "."));
  }

  private static String name(NodeId node, Map<String, String> names) {
    String name = names.getOrDefault(node.address(), "");
    return name.isEmpty() ? node.address() : name;
  }
}
