package io.actormesh.benchmarks.peers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;

/**
 * The self-signed certificate that all JVMs of a contender present and trust for mutual TLS. The
 * handshake is not measured, so a longer chain would not change the results.
 */
final class PeerCertificate {

  /** The system property that passes the folder of the files to the contenders' JVMs. */
  static final String FOLDER_PROPERTY = "peers.certificate-folder";

  private static final String COMMAND =
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
          + " -subj /CN=peer -addext subjectAltName=IP:127.0.0.1 -keyout peer.key -out peer.pem";

  private PeerCertificate() {}

  /** Creates the key and the certificate, which are deleted when this JVM exits. */
  static void create() throws IOException, InterruptedException {
    File folder = Files.createTempDirectory("peers").toFile();
    System.setProperty(FOLDER_PROPERTY, folder.getPath());
    folder.deleteOnExit();
    key().deleteOnExit();
    certificate().deleteOnExit();
    if (new ProcessBuilder(COMMAND.split(" ", -1)).directory(folder).start().waitFor() != 0) {
      throw new IOException("openssl failed to create a certificate in " + folder);
    }
  }

  static File key() {
    return new File(System.getProperty(FOLDER_PROPERTY), "peer.key");
  }

  static File certificate() {
    return new File(System.getProperty(FOLDER_PROPERTY), "peer.pem");
  }
}
