package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A private key with its certificate chain.
 *
 * @param chain the leaf certificate, followed by the issuer of each preceding certificate
 */
public record TlsIdentity(PrivateKey key, List<X509Certificate> chain) {

  private static final byte[] SAMPLE =
      "is this the certificate's key?".getBytes(StandardCharsets.US_ASCII);

  public TlsIdentity {
    chain = List.copyOf(chain);
  }

  /**
   * Reads and validates the certificate file and the key file.
   *
   * @throws TlsFileException if a file is missing or invalid, a certificate is outside its validity
   *     period, or the key does not match the certificate
   */
  static TlsIdentity read(Path certificate, Path keyFile, Instant now) throws TlsFileException {
    List<X509Certificate> all =
        PemCertificates.read(
            Part.CERTIFICATE,
            certificate,
            "Set it to a PEM file with the certificate and any intermediate certificates");
    PrivateKey key = PemKey.read(keyFile);
    Optional<X509Certificate> leaf =
        all.stream()
            .filter(each -> new TlsIdentity(key, List.of(each)).keyMatchesCertificate())
            .max(Comparator.comparing(X509Certificate::getNotAfter));
    if (leaf.isEmpty()) {
      throw new TlsFileException(
          Part.KEY,
          keyFile,
          "contains a key that does not match the certificate in " + certificate,
          "Set key-file and certificate-file to a matching key and certificate");
    }
    TlsIdentity identity =
        new TlsIdentity(key, CertificateChain.of(leaf.get(), all, certificate, now));
    identity.checkValidity(certificate, now);
    return identity;
  }

  /** Returns the leaf certificate. */
  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** Returns the earliest expiry time of any certificate in the chain. */
  public Instant expiry() {
    return chain.stream()
        .map(each -> each.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private void checkValidity(Path file, Instant now) throws TlsFileException {
    for (X509Certificate certificate : chain) {
      String problemPrefix =
          "contains a certificate (" + PemCertificates.name(certificate) + ") that ";
      if (now.isAfter(certificate.getNotAfter().toInstant())) {
        String problem = problemPrefix + "expired at " + certificate.getNotAfter().toInstant();
        throw new TlsFileException(Part.CERTIFICATE, file, problem, "Renew the certificate");
      }
      if (now.isBefore(certificate.getNotBefore().toInstant())) {
        String problem =
            problemPrefix + "is not valid before " + certificate.getNotBefore().toInstant();
        throw new TlsFileException(
            Part.CERTIFICATE,
            file,
            problem,
            "Check this machine's clock, or wait until the certificate is valid");
      }
    }
  }

  private boolean keyMatchesCertificate() {
    try {
      Signature signature = Signature.getInstance(algorithm());
      signature.initSign(key);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(certificate().getPublicKey());
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private String algorithm() {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> "EdDSA";
    };
  }
}
