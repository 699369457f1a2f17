package io.actormesh.it;

import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.Needs;
import io.actormesh.test.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Generates and replaces node certificates and certificate authorities (CAs) in a directory. */
@Needs("openssl")
record NodeCertificates(Path folder) {

  /**
   * Returns the TLS settings of a node that uses the files {@code NODE.key}, {@code NODE.pem} and
   * {@code NODE.ca}.
   */
  Map<String, String> settings(String node) {
    String tls = "actormesh.cluster.tls.";
    return Map.of(
        tls + "enabled",
        "on",
        tls + "reload-interval",
        "100 ms",
        tls + "warn-before",
        "0 s",
        tls + "key-file",
        file(node + ".key").toString(),
        tls + "certificate-file",
        file(node + ".pem").toString(),
        tls + "authority-file",
        file(node + ".ca").toString());
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  /**
   * Creates a CA with the certificate {@code NAME.authority} and the key {@code
   * NAME.authority.key}.
   */
  void createAuthority(String name) throws IOException, InterruptedException {
    run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
          -subj /CN=NAME -keyout NAME.authority.key -out NAME.authority
        """
            .replace("NAME", name));
  }

  /** Replaces the node's key and certificate with a new pair that is signed by the given CA. */
  void renew(String node, String authority) throws IOException, InterruptedException {
    run(
        """
        openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
          -subj /CN=NODE -keyout NODE.key.next -out NODE.csr
        echo subjectAltName=DNS:shop > NODE.ext
        openssl x509 -req -in NODE.csr -CA CA.authority -CAkey CA.authority.key -days 2 \
          -set_serial 0x$(openssl rand -hex 8) -extfile NODE.ext -out NODE.pem.next
        mv NODE.key.next NODE.key
        mv NODE.pem.next NODE.pem
        """
            .replace("CA.", authority + ".")
            .replace("NODE", node));
  }

  /** Configures a node to trust only the given CAs. */
  void trust(String node, String... authorities) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String authority : authorities) {
      all.append(Files.readString(file(authority + ".authority")));
    }
    replace(node + ".ca", all.toString());
  }

  /** Atomically replaces the content of a file. */
  void replace(String name, String content) throws IOException {
    Path next = Files.writeString(file(name + ".next"), content);
    Files.move(next, file(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Connects to a port with the credentials of {@code node} and returns the issuer of the server
   * certificate.
   */
  String issuerAt(int port, String node) throws Exception {
    try (SSLSocket socket = connect(port, node)) {
      X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      return certificate.getIssuerX500Principal().getName();
    }
  }

  /** Returns whether the server on the given port rejects the certificate of {@code node}. */
  boolean isRejectedAt(int port, String node) throws Exception {
    try (SSLSocket socket = connect(port, node)) {
      // With TLS 1.3, the client only sees the rejection after it has completed its handshake.
      var unused = socket.getInputStream().read();
      return false;
    } catch (SSLException e) {
      return true;
    }
  }

  private SSLSocket connect(int port, String node) throws Exception {
    CredentialFiles files =
        CredentialFiles.ofNode(file(node + ".pem"), file(node + ".key"), file(node + ".ca"));
    SSLSocket socket =
        (SSLSocket)
            Credentials.read(files, Instant.now())
                .context()
                .getSocketFactory()
                .createSocket("127.0.0.1", port);
    socket.setSoTimeout(20_000);
    socket.startHandshake();
    return socket;
  }

  private void run(String script) {
    Program.of("bash", "-ec", script).in(folder).run().assertSuccess();
  }
}
