package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ExternalTlsTest {

  @TempDir Path folder;

  @Test
  void certificateMustMatchServerName() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "server", OpenSsl.EC, "/CN=server", "subjectAltName=DNS:billing.test");
    CredentialFiles files =
        new CredentialFiles(
            Optional.of(openssl.file("server.pem")),
            Optional.of(openssl.file("server.key")),
            Optional.empty(),
            false);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(Credentials.read(files, Instant.now()).context()));
    server.createContext(
        "/",
        exchange -> {
          exchange
              .getResponseHeaders()
              .set("x-host", exchange.getRequestHeaders().getFirst("Host"));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    String config =
        """
        actormesh.external {
          default { scheme = https, authority-file = "%s" }
          named { server-name = billing.test, endpoints = [{ address = "127.0.0.1:%2$d" }] }
          unnamed.endpoints = [{ address = "127.0.0.1:%2$d" }]
        }
        """
            .formatted(openssl.file("ca.pem"), server.getAddress().getPort());
    try (MeshCluster mesh = MeshCluster.builder().nodes(1).config(config).start()) {
      ExternalReply reply =
          ExternalClientTest.join(mesh.external("named").send("/", HttpRequest.Builder::GET));
      assertThat(reply.header("x-host")).contains("billing.test:" + server.getAddress().getPort());

      assertThat(
              ExternalClientTest.failure(
                  mesh.external("unnamed").send("/", HttpRequest.Builder::GET)))
          .isInstanceOf(NoRoute.class)
          .hasMessageContaining("TLS");
    } finally {
      server.stop(0);
    }
  }
}
