package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.OpenSsl;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one TLS port with a certificate for each site, and the port that redirects to it. */
@Tag("full")
class SeveralSitesTest {

  private static final int REDIRECT_PORT = UnusedPorts.next();
  private static final String ROUTES =
      "{ host = shop.test, prefix = /, service = a }, { host = \"*.cafe.test\", prefix = /, service = b }";

  @TempDir static Path folder;
  private static OpenSsl openssl;
  private static RouteFixture gateway;

  @BeforeAll
  static void start() throws Exception {
    openssl = OpenSsl.in(folder);
    createCertificate("default", OpenSsl.EC, "shop.test");
    createCertificate("wildcard", OpenSsl.RSA, "*.cafe.test");
    createCertificate("exact", OpenSsl.EC, "api.cafe.test");
    createCertificate("renewed", OpenSsl.EC, "api.cafe.test");
    createCertificate("added", OpenSsl.EC, "blog.test");
    createCertificate("later", OpenSsl.EC, "blog.test");
    gateway =
        new RouteFixture(
            "actormesh.ingress.tls { %s, certificates = [{ %s }, { %s }], redirect-port = %d, reload-interval = 100 ms }"
                .formatted(files("default"), files("wildcard"), files("exact"), REDIRECT_PORT));
    gateway.use(ROUTES);
  }

  @AfterAll
  static void stop() {
    gateway.close();
  }

  private static void createCertificate(String name, String key, String host) throws Exception {
    openssl.run(
        "openssl req -x509 -newkey %2$s -nodes -days 90 -subj /CN=%1$s -addext 'subjectAltName=DNS:%3$s' -keyout %1$s.key -out %1$s.pem && cp %1$s.pem %1$s.trusted"
            .formatted(name, key, host));
  }

  private static String files(String name) {
    return "certificate-file = \"%1$s.pem\", key-file = \"%1$s.key\"".formatted(openssl.file(name));
  }

  private static SSLSocket connect(String serverName, String protocol) throws Exception {
    SSLSocket socket =
        (SSLSocket)
            openssl
                .trusting(
                    "default.trusted",
                    "wildcard.trusted",
                    "exact.trusted",
                    "renewed.trusted",
                    "added.trusted",
                    "later.trusted")
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), gateway.port());
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setServerNames(
        serverName.isEmpty() ? List.of() : List.of(new SNIHostName(serverName)));
    parameters.setProtocols(new String[] {protocol});
    socket.setSSLParameters(parameters);
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static String certificateOf(String serverName, String protocol) throws Exception {
    try (SSLSocket socket = connect(serverName, protocol)) {
      socket.startHandshake();
      return socket.getSession().getPeerPrincipal().getName();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void serverNameSelectsTheCertificate(String protocol) throws Exception {
    assertThat(certificateOf("WWW.cafe.test", protocol)).isEqualTo("CN=wildcard");
    for (String other : List.of("shop.test", "cafe.test", "a.b.cafe.test", "")) {
      assertThat(certificateOf(other, protocol)).as(other).isEqualTo("CN=default");
    }
    assertThat(RouteFixture.exchange(connect("www.cafe.test", protocol), "GET www.cafe.test /", ""))
        .contains("host=127.0.0.1:" + gateway.portOf("b"), "x-forwarded-proto=https");
  }

  @Test
  void exactNamePrecedesAWildcardAndItsFilesAreReloaded() throws Exception {
    assertThat(certificateOf("api.cafe.test", "TLSv1.3")).isEqualTo("CN=exact");

    openssl.replace("exact.key", "renewed.key");
    openssl.replace("exact.pem", "renewed.pem");

    await().until(() -> certificateOf("api.cafe.test", "TLSv1.3").equals("CN=renewed"));
  }

  @Test
  void siteIsAddedRenewedAndRemovedWithoutARestart() throws Exception {
    String site = "actormesh.ingress.tls.certificates += { %s }";
    assertThat(gateway.reload(site.formatted(files("missing")))).isFalse();

    gateway.use(ROUTES, site.formatted(files("added")));
    assertThat(certificateOf("blog.test", "TLSv1.3")).isEqualTo("CN=added");

    openssl.replace("added.key", "later.key");
    openssl.replace("added.pem", "later.pem");
    await().until(() -> certificateOf("blog.test", "TLSv1.3").equals("CN=later"));

    gateway.use(ROUTES);
    assertThat(certificateOf("blog.test", "TLSv1.3")).isEqualTo("CN=default");
  }

  @Test
  void cleartextPortOnlyRedirects() throws IOException {
    assertThat(cleartext("GET shop.test /cart?id=7"))
        .startsWith("HTTP/1.1 301")
        .contains(": https://shop.test/cart?id=7\r\n");
    assertThat(cleartext("POST shop.test:" + REDIRECT_PORT + " /cart"))
        .startsWith("HTTP/1.1 308")
        .contains(": https://shop.test:" + gateway.port() + "/cart\r\n");
  }

  private static String cleartext(String request) throws IOException {
    return RouteFixture.exchange(
        new Socket(InetAddress.getLoopbackAddress(), REDIRECT_PORT), request, "");
  }
}
