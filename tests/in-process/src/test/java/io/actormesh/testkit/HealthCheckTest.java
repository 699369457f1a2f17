package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.health.HealthResult;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.Greeter.Greet;
import io.actormesh.testkit.Greeter.Greeting;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a service whose health check fails first on one node and then on both nodes. */
@MeshTest(
    nodes = 2,
    config = "actormesh.services.greeter.health { interval = 100 ms, timeout = 2 s }")
@Tag("full")
class HealthCheckTest {

  private static final Map<Integer, String> FAILURES =
      new ConcurrentHashMap<>(Map.of(1, "no disk"));

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(Greeter.CONTRACT, () -> greeter("node-" + index))
        .check(
            Greeter.CONTRACT, "disk", () -> CompletableFuture.completedStage(checkHealth(index)));
  }

  private static Behavior<Greeter.Command> greeter(String name) {
    return Behaviors.receive(Greeter.Command.class)
        .onMessage(
            Greet.class,
            greet -> {
              greet.replyTo().tell(new Greeting(name));
              return Behaviors.same();
            })
        .build();
  }

  private static HealthResult checkHealth(int index) {
    String failure = FAILURES.get(index);
    return failure == null ? HealthResult.ok() : HealthResult.failed(failure);
  }

  @Test
  void unhealthyServiceReceivesNoCallsUntilItRecovers(MeshCluster mesh) throws Exception {
    // The check has failed on the second node since startup, so that node is not ready.
    mesh.awaitVisible("greeter", 1);
    assertThat(probe(mesh.node(0), "ready").statusCode()).isEqualTo(200);
    HttpResponse<String> unready = probe(mesh.node(1), "ready");
    assertThat(unready.statusCode()).isEqualTo(503);
    assertThat(unready.body()).contains("greeter: disk: no disk");
    assertThat(probe(mesh.node(1), "startup").statusCode()).isEqualTo(200);
    assertThat(probe(mesh.node(1), "live").statusCode()).isEqualTo(200);

    FAILURES.remove(1);
    mesh.awaitVisible("greeter", 2);
    assertThat(probe(mesh.node(1), "ready").statusCode()).isEqualTo(200);

    // A failure after startup excludes the service from routing, but the node stays ready for its
    // other services.
    FAILURES.put(0, "too hot");
    mesh.awaitVisible("greeter", 1);
    for (MeshNode caller : mesh.nodes()) {
      assertThat(Stream.generate(() -> greet(caller)).limit(20)).containsOnly("node-1");
    }
    HttpResponse<String> warned = probe(mesh.node(0), "ready");
    assertThat(warned.statusCode()).isEqualTo(200);
    assertThat(warned.body()).contains("greeter: disk: too hot");

    // An unhealthy instance is not used as a fallback. If no instance is healthy, a call fails
    // immediately with the reasons.
    FAILURES.put(1, "worn out");
    mesh.awaitVisible("greeter", 0);
    assertThatThrownBy(() -> greet(mesh.node(0)))
        .hasCauseInstanceOf(NoRoute.class)
        .hasMessageContainingAll("unhealthy: disk: too hot", "unhealthy: disk: worn out");

    FAILURES.clear();
    mesh.awaitVisible("greeter", 2);
  }

  private static String greet(MeshNode node) {
    return node.asService()
        .client(Greeter.CONTRACT)
        .<Greeting>ask(r -> new Greet("Ann", r))
        .join()
        .text();
  }

  private static HttpResponse<String> probe(MeshNode node, String name) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/health/" + name);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }
}
