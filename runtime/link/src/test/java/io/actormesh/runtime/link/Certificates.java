package io.actormesh.runtime.link;

import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.PeerIdentity;
import io.actormesh.runtime.tls.PeerTrust;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.TlsFileException;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/** A test CA and a node certificate that the CA has signed. */
record Certificates(Path folder) {

  static Certificates create(Path folder) throws IOException, InterruptedException {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "node", "/CN=node", "subjectAltName=DNS:node.test");
    return new Certificates(folder);
  }

  /** Copies the files into another folder, replacing those that it contains. */
  Certificates copyTo(Path target) throws IOException {
    for (String file : List.of("node.pem", "node.key", "ca.pem")) {
      Files.copy(folder.resolve(file), target.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    return new Certificates(target);
  }

  ReloadingCredentials load() throws TlsFileException {
    CredentialFiles files =
        CredentialFiles.ofNode(
            folder.resolve("node.pem"), folder.resolve("node.key"), folder.resolve("ca.pem"));
    return ReloadingCredentials.load("test", files, Duration.ZERO, InstantSource.system());
  }

  LinkTls tls() throws TlsFileException {
    return tls(load());
  }

  /** Returns the TLS configuration that a node builds from its credentials. */
  static LinkTls tls(ReloadingCredentials credentials) {
    return LinkTls.reloading(
        credentials,
        loaded -> PeerTrust.of(loaded, peer -> Optional.empty(), (peer, reason) -> {}),
        peer -> PeerIdentity.UNPROVEN);
  }

  /**
   * Returns a TLS configuration that presents this certificate but trusts the CA of {@code other}.
   */
  LinkTls trusting(Certificates other) throws TlsFileException {
    var trust = other.load().current().trustManagers()[0];
    return LinkTls.reloading(
        load(), loaded -> (X509TrustManager) trust, peer -> PeerIdentity.UNPROVEN);
  }
}
