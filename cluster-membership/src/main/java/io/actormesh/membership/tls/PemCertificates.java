package io.actormesh.membership.tls;

import io.actormesh.membership.tls.TlsFileException.Part;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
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
   * @param fix what the file should hold
   * @throws TlsFileException if it cannot be read, or holds none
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
          "holds a malformed certificate (" + reason + ")",
          reason.contains("Empty issuer DN")
              ? "Give a self-signed certificate a subject, such as /CN=mesh"
              : fix);
    }
    if (certificates.isEmpty()) {
      certificates.addAll(withoutPem(file));
    }
    if (certificates.isEmpty()) {
      throw new TlsFileException(part, file, "holds no certificate", fix);
    }
    return certificates;
  }

  /** What Java reads by itself: certificates as plain DER, and those of PKCS #7. */
  private static List<X509Certificate> withoutPem(Path file) {
    List<X509Certificate> certificates = new ArrayList<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        certificates.add((X509Certificate) each);
      }
    } catch (IOException | CertificateException none) {
      return List.of();
    }
    return certificates;
  }

  /** For messages: whose it is. */
  static String name(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().toString();
  }
}
