package io.actormesh.meshctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Factory methods for the TLS contexts that determine which server certificates are trusted. */
final class ServerTrust {

  private ServerTrust() {}

  /**
   * Returns a context that trusts no certificates, for use with plain HTTP. It avoids loading the
   * JDK's default trust store, which slows down startup.
   */
  static SSLContext trustNone() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns a context that trusts the holders of the mesh's secret, and the CA certificates in the
   * connection's PEM file or else in the JDK's default trust store.
   */
  static SSLContext of(AdminConnection connection) {
    try {
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(connection.ca().map(ServerTrust::read).orElse(null));
      var usual = (X509ExtendedTrustManager) managers.getTrustManagers()[0];
      TrustManager trust =
          connection
              .secrets()
              .<TrustManager>map(secrets -> new SecretTrust(secrets, usual))
              .orElse(usual);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static KeyStore read(Path pem) {
    try (InputStream in = Files.newInputStream(pem)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int count = 0;
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca-" + count++, each);
      }
      if (count == 0) {
        throw new CommandFailure(ExitStatus.USAGE, "No certificates found in the CA file " + pem);
      }
      return store;
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitStatus.USAGE, "Failed to read the CA file " + pem + ": " + e);
    }
  }
}
