package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.ExternalServices;
import io.actormesh.runtime.config.FeatureSettings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.NodeIdentities;
import io.actormesh.runtime.tls.PeerIdentity;
import io.actormesh.runtime.tls.TlsFileException;
import io.actormesh.runtime.tls.TlsIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A startup check that validates certificates and private keys before any component uses them. */
final class CertificateFindings {

  private static final String CLUSTER = "actormesh.cluster.tls.";
  private static final String REMOTE = "actormesh.remote-clusters.";
  private static final String EXTERNAL = "actormesh.external.";

  private final InstantSource clock;
  private final Findings findings;

  private CertificateFindings(InstantSource clock, Findings findings) {
    this.clock = clock;
    this.findings = findings;
  }

  /**
   * Validates the TLS files used for cluster traffic, links and external services.
   *
   * @param services the names of the services that the application declares
   * @param exposesServices whether this node exposes any service to HTTP clients
   */
  static void check(
      NodeSettings settings,
      FeatureSettings features,
      Collection<String> services,
      boolean exposesServices,
      InstantSource clock,
      Findings findings) {
    CertificateFindings check = new CertificateFindings(clock, findings);
    NodeSettings.Tls tls = settings.tls();
    NodeIdentities identities = tls.identities();
    if (!tls.certificates() && !identities.isEmpty()) {
      findings.add(
          Finding.error(
              CLUSTER + "identities",
              "",
              "node identities are not verified, because cluster.tls is disabled",
              "Set "
                  + CLUSTER
                  + "enabled = on for all nodes, instead of a shared secret, or remove this setting"));
    }
    if (tls.certificates()
        && Stream.of(tls.key(), tls.certificate(), tls.authorities())
            .allMatch(CertificateFindings::isReadable)) {
      check.checkCluster(
          CredentialFiles.ofNode(
              tls.certificate().orElseThrow(),
              tls.key().orElseThrow(),
              tls.authorities().orElseThrow()),
          identities,
          services.stream().filter(settings.node().services()::includes).toList(),
          exposesServices && settings.ingress().port().isPresent());
    }
    ExternalServices external = features.external();
    Stream.concat(Stream.of(external.defaults()), external.sections().values().stream())
        .forEach(service -> check.checkClient(EXTERNAL + service.service(), service.tls()));
    features
        .remoteClusters()
        .forEach(cluster -> check.checkClient(REMOTE + cluster.name(), cluster.tls()));
    check.checkClient("actormesh.consul", settings.consul().tls());
  }

  /**
   * Returns whether the file is configured and readable. Missing files are reported by an earlier
   * check.
   */
  private static boolean isReadable(Optional<Path> file) {
    return file.filter(Files::isReadable).isPresent();
  }

  private void checkCluster(
      CredentialFiles files, NodeIdentities identities, List<String> services, boolean ingress) {
    try {
      TlsIdentity identity = Credentials.read(files, clock.instant()).identity().orElseThrow();
      PeerIdentity self = identities.of(identity.certificate());
      services.stream()
          .filter(service -> !self.mayActAs(service))
          .forEach(
              service ->
                  findings.add(
                      Finding.error(
                          CLUSTER + "identities",
                          "",
                          "this node hosts " + service + ", but " + self.describe(),
                          "Add the service to the certificate's identity on all nodes, or remove it"
                              + " from node.services")));
      if (ingress && !self.mayBeIngress()) {
        findings.add(
            Finding.warning(
                CLUSTER + "identities",
                "",
                "other nodes will reject calls from this node's HTTP clients: " + self.describe(),
                "Add ingress = on to the certificate's identity on all nodes, or set ingress.port ="
                    + " \"\""));
      }
    } catch (TlsFileException e) {
      findings.add(Finding.error(CLUSTER + e.part().key(), "", e.problem(), e.fix()));
    }
  }

  private void checkClient(String section, ClientFiles tls) {
    try {
      var unused = Credentials.read(tls.files(), clock.instant());
    } catch (TlsFileException e) {
      findings.add(Finding.error(section + "." + e.part().key(), "", e.problem(), e.fix()));
    }
  }
}
