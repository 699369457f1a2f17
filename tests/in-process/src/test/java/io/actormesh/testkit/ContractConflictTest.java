package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StartException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests incompatible contracts. Node 0 hosts a service, and node 1 tries to host an incompatible
 * version of it.
 */
@MeshTest(nodes = 2, config = "actormesh.cluster.registry.confirm-timeout = 20 s")
@Tag("extended")
class ContractConflictTest {

  private final HttpClient http = HttpClient.newHttpClient();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.host(Quotes.CONTRACT, Quotes::create);
    } else {
      node.host(ChangedQuotes.CONTRACT, ChangedQuotes::create).expose(ChangedQuotes.CONTRACT);
      node.host(Greeter.CONTRACT, Greeter::create).expose(Greeter.CONTRACT);
    }
  }

  @Test
  void nodeStartsButDefersServiceUntilConflictIsResolved(MeshCluster mesh) throws Exception {
    MeshNode node = mesh.node(1);
    assertThat(mesh.node(0).services().lookup("quotes")).hasSize(1);
    assertThat(call(node, "greeter/greet", "{\"name\":\"Ann\"}").statusCode()).isEqualTo(200);
    HttpResponse<String> ready = http.send(readinessRequest(node), BodyHandlers.ofString());
    assertThat(ready.statusCode()).isEqualTo(200);
    assertThat(ready.body())
        .contains(
            "'quotes' is incompatible",
            "node node-0: operation 'price'",
            "will not host the service");
    HttpResponse<String> rejected = call(node, "quotes/price", "{\"item\":\"apple\"}");
    assertThat(rejected.statusCode()).isEqualTo(502);
    assertThat(rejected.body()).contains("MESH-INCOMPATIBLE", "price");
    // The other node still serves the operation that has not changed.
    assertThat(call(node, "quotes/count", "{}").body()).contains("1");

    mesh.drain(mesh.node(0));

    await()
        .atMost(20, SECONDS)
        .until(() -> call(node, "quotes/price", "{\"item\":\"apple\"}").body().contains("EUR"));
    assertThat(http.send(readinessRequest(node), BodyHandlers.ofString()).body())
        .doesNotContain("quotes");
  }

  @Test
  void hostingAtRuntimeFailsWithConflictDetails(MeshCluster mesh) {
    assertThatThrownBy(
            () ->
                mesh.node(1)
                    .host(ChangedQuotes.CONTRACT, ChangedQuotes::create)
                    .toCompletableFuture()
                    .get(10, SECONDS))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("node node-0: operation 'price'");
  }

  private HttpResponse<String> call(MeshNode node, String path, String body)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + "/" + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    return http.send(request, BodyHandlers.ofString());
  }

  private static HttpRequest readinessRequest(MeshNode node) {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/health/ready");
    return HttpRequest.newBuilder(uri).build();
  }
}
