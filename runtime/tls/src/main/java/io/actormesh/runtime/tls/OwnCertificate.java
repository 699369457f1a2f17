package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Validates a node's own certificate in the same way as its peers would, so that a certificate that
 * every peer would reject is reported before it is used.
 */
final class OwnCertificate {

  private static final String ANY_EXTENDED_KEY_USAGE = "2.5.29.37.0";

  /**
   * The required extended key usages, by object identifier. A node acts as both a TLS client and a
   * TLS server.
   */
  private static final Map<String, String> REQUIRED_KEY_USAGES =
      new TreeMap<>(Map.of("1.3.6.1.5.5.7.3.1", "serverAuth", "1.3.6.1.5.5.7.3.2", "clientAuth"));

  private OwnCertificate() {}

  static void check(CredentialFiles files, Credentials credentials) throws TlsFileException {
    Path file = files.certificate().orElseThrow();
    TlsIdentity identity = credentials.identity().orElseThrow();
    String problemPrefix =
        "contains a certificate (" + PemCertificates.name(identity.certificate()) + ") that ";
    checkKeyUsage(file, problemPrefix, identity.certificate());
    Optional<String> violation = SpiffeLeaf.violation(identity.certificate());
    if (violation.isPresent()) {
      throw new TlsFileException(
          Part.CERTIFICATE,
          file,
          problemPrefix + "other nodes would reject because " + violation.get(),
          "Issue a certificate with one SPIFFE ID and CA:FALSE");
    }
    X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
    for (TrustManager manager : credentials.trustManagers()) {
      if (manager instanceof X509TrustManager trust) {
        try {
          trust.checkClientTrusted(chain, identity.key().getAlgorithm());
        } catch (CertificateException e) {
          throw new TlsFileException(
              Part.CERTIFICATE,
              file,
              problemPrefix
                  + "other nodes would reject because it is not signed by a CA in "
                  + files.authorities().orElseThrow()
                  + " ("
                  + PeerTrust.reason(e)
                  + ")",
              "Add the issuing CA to that file on all nodes before using its certificates");
        }
      }
    }
  }

  private static void checkKeyUsage(Path file, String problemPrefix, X509Certificate certificate)
      throws TlsFileException {
    List<String> allowed;
    try {
      allowed = certificate.getExtendedKeyUsage();
    } catch (CertificateParsingException malformed) {
      throw new TlsFileException(
          Part.CERTIFICATE,
          file,
          problemPrefix + "has a malformed extension",
          "Reissue the certificate");
    }
    if (allowed == null || allowed.contains(ANY_EXTENDED_KEY_USAGE)) {
      return;
    }
    for (Map.Entry<String, String> usage : REQUIRED_KEY_USAGES.entrySet()) {
      if (!allowed.contains(usage.getKey())) {
        throw new TlsFileException(
            Part.CERTIFICATE,
            file,
            problemPrefix + "lacks the extended key usage " + usage.getValue(),
            "Reissue the certificate with both serverAuth and clientAuth, because a node acts as"
                + " both a server and a client");
      }
    }
  }
}
