package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Orders the certificates of a file into a chain. Tools may write the certificates in any order and
 * include unneeded certificates.
 */
final class CertificateChain {

  private CertificateChain() {}

  /**
   * Returns the leaf followed by its issuers. Duplicates, expired roots and other unneeded
   * certificates are omitted.
   *
   * @throws TlsFileException if a valid intermediate certificate does not belong to the chain
   */
  static List<X509Certificate> of(
      X509Certificate leaf, List<X509Certificate> all, Path file, Instant now)
      throws TlsFileException {
    List<X509Certificate> unused = new ArrayList<>(all);
    // If an issuer has two certificates, prefer the certificate that expires later.
    unused.sort(Comparator.comparing(X509Certificate::getNotAfter).reversed());
    unused.removeIf(each -> isSelfIssued(each) && isExpired(each, now));
    List<X509Certificate> chain = new ArrayList<>();
    for (X509Certificate next = leaf; next != null; next = issuerOf(next, unused)) {
      chain.add(next);
      unused.removeIf(next::equals);
    }
    for (X509Certificate extra : unused) {
      if (!isIgnorable(extra, chain, now)) {
        throw new TlsFileException(
            Part.CERTIFICATE,
            file,
            "contains a certificate ("
                + PemCertificates.name(extra)
                + ") that is not part of the chain of "
                + PemCertificates.name(leaf),
            "Remove that certificate, or add the certificate that links it to the chain");
      }
    }
    return chain;
  }

  private static @Nullable X509Certificate issuerOf(
      X509Certificate certificate, List<X509Certificate> candidates) {
    return isSelfIssued(certificate)
        ? null
        : candidates.stream()
            .filter(each -> isSignedBy(certificate, each))
            .findFirst()
            .orElse(null);
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
    try {
      certificate.verify(issuer.getPublicKey());
      return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static boolean isIgnorable(
      X509Certificate extra, List<X509Certificate> chain, Instant now) {
    return isSelfIssued(extra)
        || isExpired(extra, now)
        || chain.stream()
            .anyMatch(
                each -> each.getSubjectX500Principal().equals(extra.getSubjectX500Principal()));
  }

  private static boolean isSelfIssued(X509Certificate certificate) {
    return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
  }

  private static boolean isExpired(X509Certificate certificate, Instant now) {
    return now.isAfter(certificate.getNotAfter().toInstant());
  }
}
