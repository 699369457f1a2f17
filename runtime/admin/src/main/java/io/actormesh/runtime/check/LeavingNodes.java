package io.actormesh.runtime.check;

import java.time.Duration;
import java.util.stream.Stream;

/** Finds nodes that are draining or leaving the mesh. */
final class LeavingNodes {

  private static final Duration MAX_NORMAL_DRAIN_TIME = Duration.ofMinutes(5);

  private LeavingNodes() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .filter(NodeSnapshot::leaving)
        .map(node -> finding(node, snapshot));
  }

  private static MeshFinding finding(NodeSnapshot node, MeshSnapshot snapshot) {
    boolean overdue = node.since().isBefore(snapshot.now().minus(MAX_NORMAL_DRAIN_TIME));
    return new MeshFinding(
        FindingCode.DRAINING,
        overdue ? Severity.WARNING : Severity.INFO,
        "node " + node.name(),
        "The node has been leaving the mesh since " + node.since() + " and accepts no new calls.",
        fix(overdue, snapshot));
  }

  private static String fix(boolean overdue, MeshSnapshot snapshot) {
    if (MissingMajority.affectsObserver(snapshot)) {
      return "Restore the majority first. The mesh may need this node's vote, so do not kill it.";
    }
    return overdue
        ? "Draining is taking unusually long. Check the node's log for the cause, or stop its process."
        : "No action is needed. The node stops when its remaining work is complete.";
  }
}
