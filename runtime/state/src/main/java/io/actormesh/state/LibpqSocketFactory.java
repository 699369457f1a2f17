package io.actormesh.state;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRL;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The TLS parameters of libpq that PostgreSQL's JDBC driver lacks: the system's CAs, revocation
 * lists and protocol versions. The driver creates an instance for each connection, and still
 * verifies the host name itself.
 */
public final class LibpqSocketFactory extends SSLSocketFactory {

  private static final String MIN_VERSION = "ssl_min_protocol_version";
  private static final String MAX_VERSION = "ssl_max_protocol_version";

  static final List<String> PARAMETERS = List.of("sslcrl", "sslcrldir", MIN_VERSION, MAX_VERSION);

  private static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
  private static final int OLDEST_SECURE = VERSIONS.indexOf("TLSv1.2");

  private final SSLSocketFactory sockets;
  private final List<String> protocols;

  /** Creates the factory from the parameters of the URL. The driver calls this constructor. */
  public LibpqSocketFactory(Properties parameters) throws IOException {
    int min = Math.max(OLDEST_SECURE, version(parameters, MIN_VERSION, OLDEST_SECURE));
    int max = version(parameters, MAX_VERSION, VERSIONS.size() - 1);
    if (min > max) {
      throw new IOException(
          "the parameters "
              + MIN_VERSION
              + " and "
              + MAX_VERSION
              + " allow neither TLSv1.2 nor TLSv1.3");
    }
    this.protocols = VERSIONS.subList(min, max + 1);
    this.sockets = context(parameters).getSocketFactory();
  }

  /**
   * Returns the reason why the TLS files of a URL are unusable.
   *
   * @param selected whether the URL selects this factory; otherwise only the root certificate is
   *     checked
   */
  static Optional<String> problemOf(Properties parameters, boolean selected) {
    try {
      var unused =
          selected ? new LibpqSocketFactory(parameters) : read(parameters, Optional.empty());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static int version(Properties parameters, String name, int absent) throws IOException {
    String value = parameters.getProperty(name, VERSIONS.get(absent));
    for (int i = 0; i < VERSIONS.size(); i++) {
      if (VERSIONS.get(i).equalsIgnoreCase(value)) {
        return i;
      }
    }
    throw new IOException(
        "the parameter " + name + " has an invalid value (expected: TLSv1.2 or TLSv1.3)");
  }

  private static SSLContext context(Properties parameters) throws IOException {
    if (parameters.containsKey("sslcert") != parameters.containsKey("sslkey")
        || parameters.containsKey("sslpassword")) {
      throw new IOException(
          "with sslrootcert=system, sslcrl or a protocol version, a client certificate needs sslcert and an unencrypted sslkey in PEM files");
    }
    Credentials credentials = read(parameters, file(parameters, "sslcert"));
    if (!verifies(parameters)) {
      return credentials.context(new TrustManager[] {new AnyServer()});
    }
    List<CRL> revoked = revocationLists(parameters);
    if (revoked.isEmpty()) {
      return credentials.context();
    }
    try {
      var rules =
          new PKIXBuilderParameters(
              credentials.authorities().stream()
                  .map(root -> new TrustAnchor(root, null))
                  .collect(Collectors.toSet()),
              null);
      rules.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(revoked)));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(new CertPathTrustManagerParameters(rules));
      return credentials.context(trust.getTrustManagers());
    } catch (GeneralSecurityException e) {
      throw new IOException("the parameters sslcrl and sslcrldir require a file in sslrootcert", e);
    }
  }

  private static boolean verifies(Properties parameters) {
    return parameters.getProperty("sslmode", "").matches("(?i)verify-.*");
  }

  private static Credentials read(Properties parameters, Optional<Path> certificate)
      throws IOException {
    Path standard = Path.of(System.getProperty("user.home"), ".postgresql", "root.crt");
    Optional<Path> root =
        Optional.of(file(parameters, "sslrootcert").orElse(standard))
            .filter(file -> verifies(parameters) && !file.toString().equals("system"));
    Optional<Path> key = certificate.flatMap(any -> file(parameters, "sslkey"));
    try {
      return Credentials.read(
          new CredentialFiles(certificate, key, root, false), InstantSource.system().instant());
    } catch (TlsFileException e) {
      String parameter =
          switch (e.part()) {
            case CERTIFICATE -> "sslcert";
            case KEY -> "sslkey";
            case AUTHORITIES -> "sslrootcert";
          };
      throw new IOException(
          "for the parameter " + parameter + ", " + e.problem() + ". " + e.fix(), e);
    }
  }

  private static Optional<Path> file(Properties parameters, String name) {
    return Optional.ofNullable(parameters.getProperty(name)).map(Path::of);
  }

  private static List<CRL> revocationLists(Properties parameters) throws IOException {
    List<CRL> all = new ArrayList<>();
    for (String name : List.of("sslcrl", "sslcrldir")) {
      Optional<Path> path = file(parameters, name);
      if (path.isPresent()) {
        List<CRL> lists = revocationLists(path.get());
        if (lists.isEmpty()) {
          throw new IOException(
              "for the parameter "
                  + name
                  + ", "
                  + CredentialFile.describe(path.get())
                  + " has no readable revocation list");
        }
        all.addAll(lists);
      }
    }
    return all;
  }

  private static List<CRL> revocationLists(Path path) {
    List<CRL> lists = new ArrayList<>();
    try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try (InputStream in = Files.newInputStream(file)) {
          lists.addAll(CertificateFactory.getInstance("X.509").generateCRLs(in));
        }
      }
      return lists;
    } catch (IOException | GeneralSecurityException unreadable) {
      return List.of();
    }
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    SSLSocket socket = (SSLSocket) sockets.createSocket(plain, host, port, autoClose);
    socket.setEnabledProtocols(protocols.toArray(String[]::new));
    return socket;
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw unsupported();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
    throw unsupported();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw unsupported();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
    throw unsupported();
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("PostgreSQL starts TLS on an open connection");
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return sockets.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return sockets.getSupportedCipherSuites();
  }

  /** The trust of the modes {@code prefer} and {@code require}, which only encrypt. */
  private static final class AnyServer implements X509TrustManager {

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
