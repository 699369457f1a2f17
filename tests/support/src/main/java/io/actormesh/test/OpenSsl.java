package io.actormesh.test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Generates test certificates in a directory with the {@code openssl} command, as a user would. */
@Needs("openssl")
public record OpenSsl(Path folder) {

  public static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";
  public static final String RSA = "rsa:2048";

  /**
   * Returns a generator for the given directory, or skips the test if {@code openssl} is not
   * installed.
   */
  public static OpenSsl in(Path folder) {
    boolean installed =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "openssl")));
    Prerequisites.require(installed, "openssl");
    return new OpenSsl(folder);
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  /** Creates a root CA, an intermediate CA, and a server certificate with its private key. */
  public void chain(String name) throws IOException, InterruptedException {
    run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
          -subj /CN=root -keyout root.key -out root.pem
        openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
          -subj /CN=middle -keyout middle.key -out middle.csr
        echo basicConstraints=critical,CA:true > middle.ext
        openssl x509 -req -in middle.csr -CA root.pem -CAkey root.key -CAcreateserial -days 30 \
          -extfile middle.ext -out middle.pem
        openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
          -subj /CN=NAME -keyout NAME.key -out NAME.csr
        echo subjectAltName=IP:127.0.0.1,DNS:localhost > NAME.ext
        openssl x509 -req -in NAME.csr -CA middle.pem -CAkey middle.key -CAcreateserial -days 20 \
          -extfile NAME.ext -out NAME.own.pem
        cat NAME.own.pem middle.pem > NAME.pem
        """
            .replace("NAME", name));
  }

  /** Creates a CA certificate and its key as {@code NAME.pem} and {@code NAME.key}. */
  public void authority(String name) throws IOException, InterruptedException {
    run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
          -subj /CN=NAME -keyout NAME.key -out NAME.pem
        """
            .replace("NAME", name));
  }

  /**
   * Creates a certificate that is signed by the given CA and is valid for two days. The extension
   * is a line in the OpenSSL configuration syntax.
   */
  public void signed(String authority, String name, String subject, String extension)
      throws IOException, InterruptedException {
    sign(authority, name, EC, subject, extension, 2);
  }

  /**
   * Creates a certificate that is signed by the given CA and is valid for 20 days.
   *
   * @param keyType the key type: {@link #EC}, {@link #RSA} or {@code ed25519}
   * @param extensions the X.509 extensions in the OpenSSL configuration syntax, or an empty string
   *     for none
   */
  public void signed(
      String authority, String name, String keyType, String subject, String extensions)
      throws IOException, InterruptedException {
    sign(authority, name, keyType, subject, extensions, 20);
  }

  /** Creates a certificate that was signed 20 days ago and expires in 3.5 days. */
  public void nearlyExpired(String authority, String name, String extension)
      throws IOException, InterruptedException {
    Instant now = InstantSource.system().instant();
    DateTimeFormatter format =
        DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    Files.writeString(file(name + ".ext"), extension + "\n");
    Files.writeString(file(name + ".index"), "");
    // Before OpenSSL 3.4, only the "ca" command can set a start date.
    run(
        """
        printf '[ca]\\ndefault_ca=own\\n[own]\\ndatabase=NAME.index\\nserial=NAME.serial\\n' > NAME.cnf
        printf 'policy=any\\n[any]\\ncommonName=supplied\\n' >> NAME.cnf
        openssl req -newkey KIND -nodes -subj /CN=NAME -keyout NAME.key -out NAME.csr
        openssl ca -batch -notext -config NAME.cnf -create_serial -md sha256 -outdir . \
          -cert ISSUER.pem -keyfile ISSUER.key -startdate START -enddate END \
          -extfile NAME.ext -in NAME.csr -out NAME.pem
        """
            .replace("KIND", EC)
            .replace("START", format.format(now.minus(Duration.ofDays(20))))
            .replace("END", format.format(now.plus(Duration.ofHours(84))))
            .replace("ISSUER", authority)
            .replace("NAME", name));
  }

  private void sign(
      String authority, String name, String keyType, String subject, String extensions, int days)
      throws IOException, InterruptedException {
    Files.writeString(file(name + ".ext"), extensions + "\n");
    run(
        """
        openssl req -newkey KIND -nodes -subj SUBJECT -keyout NAME.key -out NAME.csr
        openssl x509 -req -in NAME.csr -CA CA.pem -CAkey CA.key -set_serial 0x$(openssl rand -hex 8) \
          -days DAYS -extfile NAME.ext -out NAME.pem
        """
            .replace("KIND", keyType)
            .replace("DAYS", Integer.toString(days))
            .replace("CA.", authority + ".")
            .replace("SUBJECT", subject)
            .replace("NAME", name));
  }

  /**
   * Atomically replaces a file with a copy of another file, which is the recommended way to renew a
   * certificate.
   */
  public void replace(String file, String replacement) throws IOException {
    Path next = file(file + ".next");
    Files.copy(file(replacement), next, StandardCopyOption.REPLACE_EXISTING);
    Files.move(
        next, file(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Creates a self-signed certificate. */
  public void selfSigned(String name, String keyArguments)
      throws IOException, InterruptedException {
    run(
        "openssl req -x509 %s -nodes -days 20 -subj /CN=%s -addext subjectAltName=IP:127.0.0.1"
                .formatted(keyArguments, name)
            + " -keyout %s.key -out %s.pem".formatted(name, name));
  }

  /** Returns a client TLS context that trusts only the given certificates. */
  public SSLContext trusting(String... files) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (String name : files) {
      try (InputStream in = Files.newInputStream(file(name))) {
        store.setCertificateEntry(
            name, CertificateFactory.getInstance("X.509").generateCertificate(in));
      }
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  public void run(String script) {
    Program.of("bash", "-ec", script).in(folder).run().assertSuccess();
  }
}
