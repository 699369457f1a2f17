package io.actormesh.runtime.config;

import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.NodeIdentities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads the certificate settings of the ingress and the admin port. */
final class CertificateKeys {

  /** The files of a client. */
  static final List<String> CLIENT_FILES =
      List.of("authority-file", "certificate-file", "key-file");

  private final Duration reloadInterval;
  private final Duration warnBefore;
  private final Optional<NodeSettings.IngressTls> ingress;

  private CertificateKeys(StrictConfig tls) {
    this.reloadInterval = reloadInterval(tls);
    this.warnBefore = warnBefore(tls);
    this.ingress = readFiles(tls);
  }

  static Duration reloadInterval(StrictConfig tls) {
    return tls.duration("reload-interval", Duration.ofMillis(100), Duration.ofDays(1));
  }

  static Duration warnBefore(StrictConfig tls) {
    return tls.duration("warn-before", Duration.ZERO, Duration.ofDays(365));
  }

  /** Reads {@code ingress.tls}. */
  static CertificateKeys of(StrictConfig tls) {
    return new CertificateKeys(tls);
  }

  /** Reads the TLS settings of an HTTPS client: its optional certificate and trusted CAs. */
  static ClientFiles client(StrictConfig section) {
    Optional<String> certificate = Protection.read(section, "certificate-file", TextRule.PATH);
    Optional<String> key = Protection.read(section, "key-file", TextRule.PATH);
    checkPair(section, certificate, key);
    Optional<String> authority = Protection.read(section, "authority-file", TextRule.PATH);
    return new ClientFiles(credentials(certificate, key, authority), reloadInterval(section));
  }

  /** Returns the files of a client, with a certificate only if its key is also configured. */
  static CredentialFiles credentials(
      Optional<String> certificate, Optional<String> key, Optional<String> authority) {
    return new CredentialFiles(
        certificate.filter(any -> key.isPresent()).map(Path::of),
        key.filter(any -> certificate.isPresent()).map(Path::of),
        authority.map(Path::of),
        false);
  }

  /** Reads {@code cluster.tls.identities}, which maps node certificates to permissions. */
  static NodeIdentities identities(StrictConfig tls) {
    return new NodeIdentities(
        tls.sections("identities").stream()
            .map(
                identity ->
                    new NodeIdentities.Entry(
                        identity.string("certificate", TextRule.LINE),
                        OptionalKeys.list(identity, "services", TextRule.LINE).orElse(List.of()),
                        OptionalKeys.read(identity, "ingress", identity::flag).orElse(false)))
            .toList());
  }

  /** Reports an error unless the certificate and the private key are both set or both empty. */
  static void checkPair(StrictConfig section, Optional<String> certificate, Optional<String> key) {
    if (certificate.isPresent() != key.isPresent()
        && section.isValid("certificate-file", "key-file")) {
      section.reject(
          certificate.isPresent() ? "key-file" : "certificate-file",
          "certificate-file and key-file must be set together, but this one is empty",
          "Set both to use TLS, or remove both");
    }
  }

  /** Returns the certificate of the ingress, or empty if the ingress uses cleartext HTTP. */
  Optional<NodeSettings.IngressTls> ingress() {
    return ingress;
  }

  /** Reads the certificates that clients select by SNI. */
  List<NodeSettings.IngressTls> additional(StrictConfig tls) {
    List<NodeSettings.IngressTls> all =
        tls.sections("certificates").stream()
            .map(
                files ->
                    new NodeSettings.IngressTls(
                        Path.of(files.string("certificate-file", TextRule.PATH)),
                        Path.of(files.string("key-file", TextRule.PATH)),
                        reloadInterval,
                        warnBefore))
            .toList();
    if (!all.isEmpty()) {
      requireTls(tls, "certificates");
    }
    return all;
  }

  /** Reads the port that redirects to HTTPS. */
  OptionalInt redirectPort(StrictConfig tls) {
    if (tls.isBlank("redirect-port")) {
      return OptionalInt.empty();
    }
    requireTls(tls, "redirect-port");
    return OptionalInt.of(tls.integer("redirect-port", 1, 65_535));
  }

  private void requireTls(StrictConfig tls, String key) {
    if (ingress.isEmpty()) {
      tls.reject(
          key,
          "the ingress does not use TLS",
          "Set " + tls.path("certificate-file") + " and key-file to the default certificate");
    }
  }

  /** Returns the certificate and key files of a section, or empty unless both are configured. */
  Optional<NodeSettings.IngressTls> readFiles(StrictConfig section) {
    Optional<String> certificate = Protection.read(section, "certificate-file", TextRule.PATH);
    Optional<String> key = Protection.read(section, "key-file", TextRule.PATH);
    checkPair(section, certificate, key);
    return certificate.isPresent() && key.isPresent()
        ? Optional.of(
            new NodeSettings.IngressTls(
                Path.of(certificate.get()), Path.of(key.get()), reloadInterval, warnBefore))
        : Optional.empty();
  }
}
