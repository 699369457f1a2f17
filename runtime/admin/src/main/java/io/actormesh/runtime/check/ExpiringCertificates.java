package io.actormesh.runtime.check;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds certificates that have expired or will expire soon. */
final class ExpiringCertificates {

  private ExpiringCertificates() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .flatMap(
            node ->
                new TreeMap<>(node.reported().certificates())
                    .entrySet().stream()
                        .filter(each -> expiresSoon(node, each, snapshot.now()))
                        .map(each -> finding(node, each, snapshot.now())));
  }

  /**
   * Returns whether a certificate has expired or will expire soon. A certificate is considered to
   * expire soon if its node reports a warning about it, because only that node knows the threshold,
   * which depends on the certificate's lifetime and the node's settings.
   */
  private static boolean expiresSoon(
      NodeSnapshot node, Map.Entry<String, Instant> certificate, Instant now) {
    return !certificate.getValue().isAfter(now)
        || node.reported().warnings().stream()
            .anyMatch(each -> isAbout(each.warning(), certificate));
  }

  /** Returns whether this check reports the certificate that a node's warning is about. */
  static boolean reports(NodeWarning warning, NodeSnapshot node) {
    return node.reported().certificates().entrySet().stream()
        .anyMatch(certificate -> isAbout(warning, certificate));
  }

  /** A CA and another certificate can expire in the same second. */
  private static boolean isAbout(NodeWarning warning, Map.Entry<String, Instant> certificate) {
    return certificate.getValue().equals(warning.expiry())
        && (warning.kind() == NodeWarning.Kind.EXPIRING_AUTHORITY)
            == certificate.getKey().endsWith(" CA");
  }

  private static String formatDuration(Duration remaining) {
    if (remaining.toDays() >= 2) {
      return remaining.toDays() + " days";
    }
    return remaining.toHours() >= 2
        ? remaining.toHours() + " hours"
        : remaining.toMinutes() + (remaining.toMinutes() == 1 ? " minute" : " minutes");
  }

  private static MeshFinding finding(
      NodeSnapshot node, Map.Entry<String, Instant> certificate, Instant now) {
    Instant expiry = certificate.getValue();
    boolean expired = !expiry.isAfter(now);
    return new MeshFinding(
        FindingCode.CERTIFICATES,
        expired ? Severity.ERROR : Severity.WARNING,
        "node " + node.name(),
        "The node's "
            + certificate.getKey()
            + " certificate"
            + (expired ? " expired at " : " expires at ")
            + expiry
            + (expired
                ? ". New connections will fail."
                : ", in " + formatDuration(Duration.between(now, expiry)) + "."),
        certificate.getKey().endsWith(" CA")
            ? "Add the new CA certificate to the file of authorities on all nodes, and then replace the certificates that the old one signed. The files are reloaded without a restart."
            : "Replace the certificate files; they are reloaded without a restart.");
  }
}
