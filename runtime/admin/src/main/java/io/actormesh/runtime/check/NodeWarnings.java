package io.actormesh.runtime.check;

import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.util.stream.Stream;

/** Converts the warnings of individual nodes into findings. */
final class NodeWarnings {

  private static final String STUCK = StuckHandlerWarning.CHECK + ": ";
  private static final String LIMITS = "limits: ";
  private static final String ACCESS = "access: ";
  private static final String HANDOFF = "handoff: ";

  private NodeWarnings() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .flatMap(
            node ->
                node.reported().warnings().stream()
                    .filter(warning -> !isCertificateWarning(warning, node))
                    .map(warning -> finding("node " + node.name(), warning)));
  }

  /**
   * Returns whether a warning is about certificate expiry, which {@link ExpiringCertificates}
   * reports. Such a warning contains the exact expiry time of one of the node's certificates.
   */
  private static boolean isCertificateWarning(String warning, NodeSnapshot node) {
    return node.reported().certificates().values().stream()
        .anyMatch(expiry -> warning.contains("expires at " + expiry));
  }

  private static MeshFinding stuck(String node, String warning) {
    String fix =
        StuckHandlerWarning.isExclusive(warning)
            ? "The entity or singleton is unavailable until its handler returns. End what the"
                + " handler waits for, or restart "
                + node
                + "."
            : "Another actor serves the calls, but the thread stays occupied. Give the blocking"
                + " call a timeout.";
    return new MeshFinding(FindingCode.STUCK, Severity.WARNING, node, warning, fix);
  }

  private static MeshFinding finding(String node, String warning) {
    if (warning.startsWith(STUCK)) {
      return stuck(node, warning.substring(STUCK.length()));
    }
    if (warning.startsWith(ACCESS)) {
      return new MeshFinding(
          FindingCode.ACCESS,
          Severity.INFO,
          node,
          warning.substring(ACCESS.length()),
          "Add the rule, unless the exemption is intended.");
    }
    if (warning.startsWith(HANDOFF)) {
      return new MeshFinding(
          FindingCode.HANDOFF,
          Severity.WARNING,
          node,
          warning.substring(HANDOFF.length()),
          "CHECK-STUCK shows the blocked handler once its timeout has passed. If it does not"
              + " return, restart the node.");
    }
    return warning.startsWith(LIMITS)
        ? new MeshFinding(
            FindingCode.CAPACITY,
            Severity.INFO,
            node,
            warning.substring(LIMITS.length()),
            "Find out why the holder's calls are slow or numerous. If they are legitimate, add"
                + " capacity or raise the limit.")
        : new MeshFinding(
            FindingCode.WARNING,
            Severity.WARNING,
            node,
            warning,
            "See the node's log for details.");
  }
}
