package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests proxied requests while the ingress has no room for another stream. */
@Tag("extended")
class ProxyStreamLimitTest {
  private static final String CONFIG =
      """
    actormesh.external.billing.endpoints = [{ address = "127.0.0.1:%d" }]
    actormesh.ingress { proxy = [{ prefix = "/", service = billing }], stream.max-open = 1 }
    """;

  @Test
  void requestIsRejectedBeforeItIsSentOrNotAtAll() throws Exception {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    try (ProxiedServer server = new ProxiedServer();
        MeshCluster mesh =
            MeshCluster.builder().nodes(1).config(CONFIG.formatted(server.port())).start()) {
      URI endless =
          URI.create("http://127.0.0.1:" + mesh.node(0).httpPort().orElseThrow() + "/endless");
      HttpRequest events =
          HttpRequest.newBuilder(endless).header("Accept", "text/event-stream").build();
      try (InputStream open = http.send(events, BodyHandlers.ofInputStream()).body()) {
        assertThat(open.read()).isZero();

        var rejected = http.send(events, BodyHandlers.ofString());
        var executed =
            http.send(
                HttpRequest.newBuilder(endless).POST(BodyPublishers.noBody()).build(),
                BodyHandlers.ofInputStream());
        executed.body().close();

        assertThat(rejected.body()).contains("MESH-STREAM-LIMIT", "billing/GET holds");
        assertThat(executed.statusCode()).isEqualTo(200);
        assertThat(server.requests).containsExactly("GET /endless", "POST /endless");
      }
    }
  }
}
