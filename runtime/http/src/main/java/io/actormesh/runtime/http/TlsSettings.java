package io.actormesh.runtime.http;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The TLS settings of the ingress or the admin port.
 *
 * @param certificate the PEM file that contains the server certificate, followed by any
 *     intermediate certificates
 * @param key the PEM file that contains the unencrypted private key
 * @param reloadInterval the interval at which the files are polled for changes
 * @param warnBefore how long before the certificate expires to start logging warnings
 */
public record TlsSettings(
    Path certificate, Path key, Duration reloadInterval, Duration warnBefore) {

  public TlsSettings {
    if (reloadInterval.isNegative() || reloadInterval.isZero()) {
      throw new IllegalArgumentException("reload-interval: " + reloadInterval + " (expected: > 0)");
    }
  }

  /**
   * Validates the TLS files of the ingress and the admin port. Files that are configured but not
   * used by either port are not checked.
   *
   * @param clock the clock that is used to check the validity period of the certificates
   * @return the errors, each with the path of the setting and the fix, or an empty list if the
   *     files are valid
   */
  public static List<Finding> check(NodeSettings node, InstantSource clock) {
    Optional<NodeSettings.IngressTls> ingress = node.ingress().tls();
    Optional<NodeSettings.IngressTls> admin =
        node.admin().certificate().filter(files -> node.admin().tls());
    List<Finding> findings = new ArrayList<>();
    ingress
        .filter(files -> node.ingress().port().isPresent() || ingress.equals(admin))
        .ifPresent(files -> findings.addAll(IngressTls.check(of(files), clock)));
    admin
        .filter(files -> !ingress.equals(admin))
        .ifPresent(
            files ->
                IngressTls.check(of(files), clock)
                    .forEach(finding -> findings.add(inSection("actormesh.admin", finding))));
    List<NodeSettings.IngressTls> further =
        node.ingress().port().isPresent() ? node.ingress().certificates() : List.of();
    for (int i = 0; i < further.size(); i++) {
      for (Finding finding : IngressTls.check(of(further.get(i)), clock)) {
        findings.add(inSection(IngressTls.SECTION + ".certificates[" + i + "]", finding));
      }
    }
    return findings;
  }

  /** Returns a copy of the finding that refers to another section than the ingress's. */
  private static Finding inSection(String section, Finding finding) {
    return new Finding(
        finding.severity(),
        finding.path().replace(IngressTls.SECTION, section),
        finding.origin(),
        finding.problem(),
        finding.fix());
  }

  public static TlsSettings of(NodeSettings.IngressTls tls) {
    return new TlsSettings(tls.certificate(), tls.key(), tls.reloadInterval(), tls.warnBefore());
  }
}
