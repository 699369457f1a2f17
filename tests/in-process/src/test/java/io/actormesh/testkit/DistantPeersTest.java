package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.TcpRelay;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default timeouts, with TLS 1.2 and a round trip time of 400 ms. */
@Tag("full")
class DistantPeersTest {

  private static final Duration ROUND_TRIP = Duration.ofMillis(400);
  private static final String CONFIG =
      """
      actormesh.external {
        default { scheme = https, authority-file = "%1$s/ca.pem" }
        near.endpoints = [{ address = "127.0.0.1:%2$d" }]
        far.endpoints = [{ address = "127.0.0.1:%3$d" }]
        behind-gateway.endpoints = [{ address = "127.0.0.1:%3$d" }]
        both-far.endpoints = [{ address = "127.0.0.1:%3$d" }, { address = "127.0.0.1:%4$d" }]
        one-silent.endpoints = [{ address = "127.0.0.1:%5$d" }, { address = "127.0.0.1:%2$d", weight = 0 }]
        checked { endpoints = [{ address = "127.0.0.1:%3$d" }], health-check = "/health" }
      }
      actormesh.ingress {
        tls { certificate-file = "%1$s/server.pem", key-file = "%1$s/server.key" }
        proxy = [{ prefix = "/far", service = behind-gateway }]
      }
      """;

  @TempDir Path folder;

  private final CompletableFuture<Void> healthChecked = new CompletableFuture<>();

  @Test
  void distantPeersAreReachedAndSilentEndpointIsLeft() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "server", OpenSsl.EC, "/CN=server", "subjectAltName=IP:127.0.0.1");
    HttpsServer server = startServer(openssl);
    int port = server.getAddress().getPort();
    try (TcpRelay far = new TcpRelay(port, ROUND_TRIP);
        TcpRelay alsoFar = new TcpRelay(port, ROUND_TRIP);
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(1)
                .config(
                    CONFIG.formatted(
                        folder, port, far.port(), alsoFar.port(), silent.getLocalPort()))
                .start();
        TcpRelay ingress = new TcpRelay(mesh.uri("/").getPort(), ROUND_TRIP)) {
      assertThat(post(mesh, "near")).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(200);

      var calls = Stream.of("far", "both-far", "one-silent").map(it -> post(mesh, it)).toList();
      var trust = CredentialFiles.ofClient(openssl.file("ca.pem"));
      HttpClient client =
          HttpClient.newBuilder()
              .sslContext(Credentials.read(trust, Instant.now()).context())
              .sslParameters(tls12())
              .build();
      var request =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + ingress.port() + "/far/x"));
      var response = client.send(request.build(), HttpResponse.BodyHandlers.discarding());

      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.sslSession().orElseThrow().getProtocol()).isEqualTo("TLSv1.2");
      assertThat(calls).allSatisfy(call -> assertThat(call.join()).isEqualTo(200));
      assertThat(healthChecked).succeedsWithin(Duration.ofSeconds(30));
    } finally {
      server.stop(0);
    }
  }

  private static CompletableFuture<Integer> post(MeshCluster mesh, String service) {
    return mesh.external(service)
        .send("/", request -> request.POST(HttpRequest.BodyPublishers.noBody()))
        .thenApply(reply -> reply.status());
  }

  private static SSLParameters tls12() {
    return new SSLParameters(null, new String[] {"TLSv1.2"});
  }

  private HttpsServer startServer(OpenSsl openssl) throws Exception {
    var files =
        new CredentialFiles(
            Optional.of(openssl.file("server.pem")),
            Optional.of(openssl.file("server.key")),
            Optional.empty(),
            false);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(Credentials.read(files, Instant.now()).context()) {
          @Override
          public void configure(HttpsParameters parameters) {
            parameters.setSSLParameters(tls12());
          }
        });
    // A handshake blocks its thread, so each connection needs its own.
    server.setExecutor(task -> new Thread(task).start());
    server.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestURI().getPath().equals("/health")) {
            healthChecked.complete(null);
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server;
  }
}
