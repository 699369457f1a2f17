package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the application on two nodes in this JVM, with real connections on free ports. */
@MeshTest(nodes = 2)
class ApplicationTest {
  @EachNode
  static void node(MeshNodeBuilder node) {
    Application.node(node);
  }

  @Test
  void respondsToHttpClients(MeshCluster mesh) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(mesh.uri("/greet/Ann")).build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEqualTo("{\"text\":\"Hello, Ann!\"}");
  }

  @Test
  void repliesToOtherServices(MeshCluster mesh) throws Exception {
    Greeter.Greeting greeting =
        mesh.client(Greeter.CONTRACT)
            .ask(Greeter.Greet::new, "Bo")
            .get(5, TimeUnit.SECONDS);
    assertThat(greeting.text()).isEqualTo("Hello, Bo!");
  }
}
