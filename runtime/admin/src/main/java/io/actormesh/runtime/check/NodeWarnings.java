package io.actormesh.runtime.check;

import java.util.stream.Stream;

/** Converts the warnings of individual nodes into findings. */
final class NodeWarnings {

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

  private static MeshFinding finding(String node, String warning) {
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
          "Find the blocked handler in a thread dump of the node. If it does not return, restart"
              + " the node.");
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
