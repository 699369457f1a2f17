package io.actormesh.membership.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadingHttpClientTest {

  @TempDir private static Path folder;
  private static OpenSsl openssl;

  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("old");
    openssl.authority("new");
    openssl.signed("new", "server", OpenSsl.EC, "/CN=server", "subjectAltName=IP:127.0.0.1");
    openssl.signed("new", "client", OpenSsl.EC, "/CN=client", "");
  }

  @Test
  void trustsAddedCaWithoutRestartAndPresentsClientCertificate() throws Exception {
    openssl.replace("trusted.pem", "old.pem");
    ReloadingHttpClient client = client("client.pem", "trusted.pem");
    HttpsServer server = startMutualTlsServer();
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.getAddress().getPort()))
              .build();
      assertThatThrownBy(() -> client.get().send(request, BodyHandlers.discarding()))
          .isInstanceOf(IOException.class);

      openssl.run("cat old.pem new.pem > both.pem");
      openssl.replace("trusted.pem", "both.pem");

      await()
          .atMost(Duration.ofSeconds(20))
          .pollInterval(Duration.ofMillis(20))
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> client.get().send(request, BodyHandlers.ofString()).body().equals("hello"));
      assertThat(client.warnings()).isEmpty();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void reportsSettingKeyOfUnusableFile() {
    assertThatThrownBy(() -> client("missing.pem", "old.pem"))
        .isInstanceOf(MembershipException.class)
        .hasMessageContaining("actormesh.external.shop.certificate-file: the file ");
  }

  private static ReloadingHttpClient client(String certificate, String authorities) {
    CredentialFiles files =
        new CredentialFiles(
            Optional.of(openssl.file(certificate)),
            Optional.of(openssl.file("client.key")),
            Optional.of(openssl.file(authorities)),
            false);
    return ReloadingHttpClient.of(
        "actormesh.external.shop",
        new ClientFiles(files, Duration.ofMillis(20)),
        HttpClient::newBuilder,
        ForkJoinPool.commonPool());
  }

  private static HttpsServer startMutualTlsServer() throws Exception {
    Credentials credentials =
        Credentials.read(
            CredentialFiles.ofNode(
                openssl.file("server.pem"), openssl.file("server.key"), openssl.file("new.pem")),
            Instant.now());
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(credentials.context()) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters sslParameters = getSSLContext().getDefaultSSLParameters();
            sslParameters.setNeedClientAuth(true);
            parameters.setSSLParameters(sslParameters);
          }
        });
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 5);
          exchange.getResponseBody().write("hello".getBytes(StandardCharsets.US_ASCII));
          exchange.close();
        });
    server.start();
    return server;
  }
}
