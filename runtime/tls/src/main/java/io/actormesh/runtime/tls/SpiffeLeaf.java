package io.actormesh.runtime.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Validates a leaf certificate that has a SPIFFE ID, as section 5.2 of X509-SVID requires. */
final class SpiffeLeaf {

  private static final Integer URI_NAME = 6;
  private static final int KEY_CERT_SIGN = 5;
  private static final int CRL_SIGN = 6;

  private SpiffeLeaf() {}

  /**
   * Returns the rule that the certificate violates, or empty if the certificate is valid or has no
   * SPIFFE ID.
   */
  static Optional<String> violation(X509Certificate leaf) {
    List<String> uris = uris(leaf);
    if (uris.stream().noneMatch(uri -> uri.startsWith("spiffe://"))) {
      return Optional.empty();
    }
    if (uris.size() > 1) {
      return Optional.of(
          "a certificate with a SPIFFE ID must have exactly one URI, but it has " + uris);
    }
    boolean[] usage = leaf.getKeyUsage();
    boolean canSign = usage != null && (usage[KEY_CERT_SIGN] || usage[CRL_SIGN]);
    return leaf.getBasicConstraints() >= 0 || canSign
        ? Optional.of(
            "a workload certificate with a SPIFFE ID must not have CA:TRUE, keyCertSign or cRLSign")
        : Optional.empty();
  }

  private static List<String> uris(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> URI_NAME.equals(name.get(0)))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
    } catch (CertificateParsingException malformed) {
      return List.of();
    }
  }
}
