package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node stores its carts in the embedded database if no database URL is configured. */
@JvmMeshTest(CartNode.class)
@Tag("full")
@StartsJvms
class EmbeddedStateTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final HttpClient client = HttpClient.newHttpClient();

  @TempDir private Path folder;

  private JvmNodeBuilder node(JvmMesh mesh, String name) {
    return mesh.node(name)
        .jvm(
            "-Dactormesh.state.directory=" + folder,
            "-Dactormesh.services.cart.deadline=60s",
            "-Dactormesh.ingress.max-deadline=60s");
  }

  @Test
  void acknowledgedWritesSurviveCrashAndSecondNodeFailsToStart(JvmMesh mesh) throws Exception {
    JvmNode first = mesh.start(List.of(node(mesh, "one"))).get(0);
    assertThat(add(first)).contains("\"tea\":1");
    assertThat(add(first)).contains("\"tea\":2");

    first.kill9();
    JvmNode restarted = mesh.start(List.of(node(mesh, "one"))).get(0);
    assertThat(add(restarted)).contains("\"tea\":3");

    JvmNode second = node(mesh, "two").launch();
    assertThat(second.awaitEnd(TIMEOUT)).isEqualTo(1);
    assertThat(second.log())
        .contains("'cart' uses an embedded database", "Also hosted by one")
        .contains("Set actormesh.state.url (MESH_STATE_URL)");
    assertThat(add(restarted)).contains("\"tea\":4");
  }

  private String add(JvmNode node) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(node.uri("/cart/add-item"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"cartId\":\"c\",\"item\":\"tea\",\"count\":1}"))
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }
}
