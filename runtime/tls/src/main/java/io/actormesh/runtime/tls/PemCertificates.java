package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the certificates of a PEM file. */
final class PemCertificates {

  private static final Set<String> LABELS =
      Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE");

  private PemCertificates() {}

  /**
   * Returns all certificates in a file.
   *
   * @param fix the fix to suggest if the file is invalid
   * @throws TlsFileException if the file cannot be read or contains no certificate
   */
  static List<X509Certificate> read(Part part, Path file, String fix) throws TlsFileException {
    List<X509Certificate> certificates = new ArrayList<>();
    List<PemBlock> blocks = PemBlock.read(part, file);
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (PemBlock block : blocks) {
        if (LABELS.contains(block.label())) {
          certificates.add(
              (X509Certificate)
                  factory.generateCertificate(new ByteArrayInputStream(block.der().toArray())));
        }
      }
    } catch (CertificateException malformed) {
      String reason = PeerTrust.reason(malformed);
      throw new TlsFileException(
          part,
          file,
          "contains a malformed certificate (" + reason + ")",
          reason.contains("Empty issuer DN")
              ? "Give the self-signed certificate a subject, such as /CN=mesh"
              : fix);
    }
    if (certificates.isEmpty()) {
      throw new TlsFileException(
          part,
          file,
          "contains no certificate in PEM format",
          fix
              + ". Convert DER with 'openssl x509 -inform der', and PKCS #7 with 'openssl pkcs7"
              + " -print_certs'");
    }
    return certificates;
  }

  /** Returns the certificate's subject, for use in messages. */
  static String name(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().toString();
  }
}
