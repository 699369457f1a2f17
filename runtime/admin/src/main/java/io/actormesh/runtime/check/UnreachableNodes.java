package io.actormesh.runtime.check;

import java.util.Optional;
import java.util.stream.Stream;

/** Finds nodes that are unreachable or do not respond. */
final class UnreachableNodes {

  private UnreachableNodes() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    boolean noMajority = MissingMajority.affectsObserver(snapshot);
    return snapshot.nodes().stream()
        .filter(node -> !node.inTransition())
        .flatMap(node -> of(node, noMajority).stream());
  }

  private static Optional<MeshFinding> of(NodeSnapshot node, boolean noMajority) {
    if (!node.reachable()) {
      return Optional.of(
          finding(
              node,
              Severity.ERROR,
              "The node has been unreachable since " + node.since() + ".",
              "Check the node's process and network. "
                  + (noMajority
                      ? "The mesh cannot remove it without a majority; see CHECK-NO-MAJORITY."
                      : "If it stays unreachable and the other nodes are a majority, they remove it.")));
    }
    if (!node.lostBy().isEmpty()) {
      return Optional.of(
          finding(
              node,
              Severity.ERROR,
              "The node is a cluster member but receives no calls, because these callers cannot"
                  + " reach it: "
                  + String.join(", ", node.lostBy())
                  + ".",
              "Calls use the node's link port, not its cluster port. Open the link port between the"
                  + " nodes. Behind NAT, set actormesh.link.port (MESH_LINK_PORT) and map that port"
                  + " too."));
    }
    return node.reported().responded()
        ? Optional.empty()
        : Optional.of(
            finding(
                node,
                Severity.WARNING,
                "The node did not report its statistics within 2 s, so the check of this node is"
                    + " incomplete.",
                "Check the node's CPU usage, GC pauses and log for signs of overload."));
  }

  private static MeshFinding finding(
      NodeSnapshot node, Severity severity, String explanation, String fix) {
    return new MeshFinding(
        FindingCode.UNREACHABLE, severity, "node " + node.name(), explanation, fix);
  }
}
