package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.http.IngressTls;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.ingress.http.FrameFault;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.server.Ingress;
import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.test.OpenSsl;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class IngressTlsTest {

  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n";

  @TempDir private static Path folder;
  private static OpenSsl openssl;
  private static SSLContext clientContext;

  private IngressFixture ingress;

  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.chain("first");
    openssl.selfSigned("second", "-newkey rsa:2048");
    clientContext = openssl.trusting("root.pem", "second.pem");
  }

  @BeforeEach
  void open() throws Exception {
    installCertificate("first");
    ingress = new IngressFixture(settings());
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
  }

  @AfterEach
  void close() {
    ingress.close();
  }

  @Test
  void alpnSelectsHttp2OrHttp1() throws Exception {
    try (SSLSocket h2 = connect("TLSv1.3", "h2", "http/1.1");
        SSLSocket http1 = connect("TLSv1.3", "http/1.1");
        SSLSocket none = connect("TLSv1.2")) {
      assertThat(List.of(h2.getApplicationProtocol(), http1.getApplicationProtocol()))
          .containsExactly("h2", "http/1.1");
      assertThat(none.getSession().getProtocol()).isEqualTo("TLSv1.2");
      assertThat(none.getSession().getCipherSuite()).startsWith("TLS_ECDHE_").contains("GCM");
      RawHttp2 frames = new RawHttp2(h2);
      frames.write(RawHttp2.PREFACE);
      frames.frame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
      frames.get("/orders/1");
      assertThat(frames.read(RawHttp2.HEADERS).isOk()).isTrue();
      for (SSLSocket plain : List.of(http1, none)) {
        assertThat(new RawHttp(plain).send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
    }
  }

  @Tag("full")
  @Test
  void servesClientThatOffersOnlyHttp10() throws Exception {
    try (SSLSocket socket = connect("TLSv1.3", "http/1.0")) {
      assertThat(socket.getApplicationProtocol()).isEqualTo("http/1.0");
      assertThat(new RawHttp(socket).send("GET /orders/1 HTTP/1.0\r\n\r\n").response())
          .contains(" 200 ");
    }
  }

  @Test
  void sendsIntermediateCertificate() throws Exception {
    try (SSLSocket connection = connect("TLSv1.3", "http/1.1")) {
      assertThat(connection.getSession().getPeerCertificates()).hasSize(2);
    }
  }

  @Tag("full")
  @Test
  void rejectsOldTlsVersionsAndUnknownAlpnProtocols() {
    assertThatThrownBy(() -> connect("TLSv1.1", "http/1.1").close())
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> connect("TLSv1.3", "spdy/3").close()).isInstanceOf(SSLException.class);
  }

  @Test
  void reloadedCertificateAppliesOnlyToNewConnections() throws Exception {
    try (SSLSocket before = connect("TLSv1.3", "http/1.1")) {
      RawHttp existing = new RawHttp(before);
      assertThat(existing.send(GET).response()).startsWith("HTTP/1.1 200 ");
      installCertificate("second");
      await().atMost(Duration.ofSeconds(20)).until(() -> certificateSnapshot().reloads() == 1);
      try (SSLSocket after = connect("TLSv1.3", "http/1.1")) {
        assertThat(subject(before)).isEqualTo("CN=first");
        assertThat(subject(after)).isEqualTo("CN=second");
        assertThat(existing.send(GET).response()).startsWith("HTTP/1.1 200 ");
        assertThat(new RawHttp(after).send(GET).response()).startsWith("HTTP/1.1 200 ");
      }
      assertThat(certificateSnapshot().stale()).isFalse();
    }
  }

  @Tag("full")
  @Test
  void invalidFileKeepsPreviousCertificateAndWarns() throws Exception {
    Files.writeString(openssl.file("ingress.pem"), "not a PEM file");
    await().atMost(Duration.ofSeconds(20)).until(() -> certificateSnapshot().stale());
    await().atMost(Duration.ofSeconds(20)).until(() -> !ingress.ingress.warnings().isEmpty());
    assertThat(ingress.ingress.warnings().get(0).summary())
        .contains("Failed to reload", "ingress.pem", "remain in use (valid until ");
    try (SSLSocket connection = connect("TLSv1.3", "http/1.1")) {
      assertThat(subject(connection)).isEqualTo("CN=first");
    }
    installCertificate("second");
    await().atMost(Duration.ofSeconds(20)).until(() -> !certificateSnapshot().stale());
    assertThat(certificateSnapshot().reloads()).isEqualTo(1);
    assertThat(ingress.ingress.warnings()).isEmpty();
  }

  @Test
  void warnsAboutExpiringCertificate() {
    TlsSettings files = settings().listener().tls().orElseThrow();
    TlsSettings early =
        new TlsSettings(
            files.certificate(), files.key(), files.reloadInterval(), Duration.ofHours(2));
    Instant hourBefore = certificateSnapshot().expiry().minus(Duration.ofHours(1));
    assertThat(IngressTls.load("ingress", early, true, InstantSource.system()).warnings())
        .isEmpty();
    assertThat(IngressTls.load("ingress", early, true, InstantSource.fixed(hourBefore)).warnings())
        .singleElement()
        .asString()
        .contains(files.certificate().toString(), "expires at " + certificateSnapshot().expiry());
  }

  @Tag("full")
  @Test
  void invalidFrameClosesTlsConnection() throws Exception {
    try (SSLSocket socket = connect("TLSv1.3", "h2")) {
      RawHttp2 connection = new RawHttp2(socket);
      connection.write(RawHttp2.PREFACE);
      connection.frame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
      int acceptedStream = connection.get("/orders/1");
      assertThat(connection.read(RawHttp2.HEADERS).isOk()).isTrue();
      connection.frame(RawHttp2.WINDOW_UPDATE, 0, 0, new byte[3]);

      RawHttp2.Frame goAway = connection.read(RawHttp2.GO_AWAY);
      assertThat(goAway.lastStream()).isEqualTo(acceptedStream);
      assertThat(goAway.error()).isEqualTo(FrameFault.FRAME_SIZE.error());
      assertThatThrownBy(connection::read).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void http2ClientReceivesGoAwayAndLosesNoRequests() throws Exception {
    try (SSLSocket socket = connect("TLSv1.3", "h2")) {
      RawHttp2 connection = new RawHttp2(socket);
      connection.write(RawHttp2.PREFACE);
      connection.frame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
      connection.get("/orders/1");
      assertThat(connection.read(RawHttp2.HEADERS).isOk()).isTrue();
      var stopped = ingress.ingress.stop().toCompletableFuture();
      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(Integer.MAX_VALUE);
      int late = connection.get("/orders/1");
      assertThat(connection.read(RawHttp2.HEADERS).isOk()).isTrue();
      assertThat(connection.read(RawHttp2.GO_AWAY).lastStream()).isEqualTo(late);
      stopped.get(20, SECONDS);
    }
  }

  @Tag("full")
  @Test
  void closesCleartextConnectionOnTlsPort() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      assertThatThrownBy(() -> connection.send(GET).response()).isInstanceOf(IOException.class);
    }
    try (SSLSocket connection = connect("TLSv1.3", "http/1.1")) {
      assertThat(new RawHttp(connection).send(GET).response()).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void closesTlsConnectionOnCleartextPort() throws Exception {
    try (IngressFixture plain = new IngressFixture(IngressFixture.settings(true))) {
      assertThatThrownBy(() -> connect(plain.ingress.port(), "TLSv1.3", "h2").close())
          .isInstanceOf(IOException.class);
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5, 1})
  void closesStalledHandshake(double fractionSent) throws Exception {
    SSLEngine engine = clientContext.createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    byte[] part = Arrays.copyOf(hello.array(), (int) (fractionSent * hello.position()));
    try (IngressFixture shortTimeout =
            new IngressFixture(SlowClientsTest.withShortTimeouts(settings()));
        RawHttp stalled = new RawHttp(shortTimeout.ingress.port())) {
      // The server responds with a ServerHello only if it has received the complete ClientHello.
      assertThat(stalled.send(part).readUntilClosed().length() > 200).isEqualTo(fractionSent == 1);
      await().atMost(Duration.ofSeconds(20)).until(() -> shortTimeout.ingress.connections() == 0);
    }
  }

  @Test
  void ingressFailsToStartWithEmptyKeyFile() throws Exception {
    Files.writeString(openssl.file("ingress.key"), "");
    assertThatThrownBy(
            () -> Ingress.start(ingress.system, settings(), List.of(Shop.EXPOSED), ingress.wiring))
        .hasMessageContaining("actormesh.ingress.tls.key-file: the file ")
        .hasMessageContaining("is empty");
  }

  @Tag("full")
  @Test
  void servesWebSocketsOverTls() throws Exception {
    HttpClient client = HttpClient.newBuilder().sslContext(clientContext).build();
    try (IngressFixture feeds = new IngressFixture(settings(), Feed.EXPOSED)) {
      feeds.gateway.replyWith(Source.single(Feed.Tick.of(1)));
      WebSocketClient socket = WebSocketClient.openTls(client, feeds, "/feeds/a");
      assertThat(socket.next()).isEqualTo("{\"number\":1,\"text\":\"t1\"}");
      assertThat(socket.awaitClose()).isEqualTo(1000);
    }
  }

  private CertificateSnapshot certificateSnapshot() {
    return ingress.observer.certificate.get();
  }

  private SSLSocket connect(String protocol, String... alpn) throws IOException {
    return connect(ingress.ingress.port(), protocol, alpn);
  }

  private static SSLSocket connect(int port, String protocol, String... alpn) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    SSLSocket tls =
        (SSLSocket) clientContext.getSocketFactory().createSocket(socket, "127.0.0.1", port, true);
    tls.setSoTimeout(20_000);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setProtocols(new String[] {protocol});
    parameters.setApplicationProtocols(alpn);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    tls.startHandshake();
    return tls;
  }

  private static String subject(SSLSocket connection) throws IOException {
    return ((X509Certificate) connection.getSession().getPeerCertificates()[0])
        .getSubjectX500Principal()
        .getName();
  }

  /** Replaces the key file and then the certificate file, as a certificate renewal does. */
  private static void installCertificate(String name) throws IOException {
    openssl.replace("ingress.key", name + ".key");
    openssl.replace("ingress.pem", name + ".pem");
  }

  private static IngressSettings settings() {
    return IngressFixture.withTls(
        new TlsSettings(
            openssl.file("ingress.pem"),
            openssl.file("ingress.key"),
            Duration.ofMillis(100),
            Duration.ofDays(14)));
  }
}
