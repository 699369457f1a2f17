package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteException;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Counter.Add;
import io.actormesh.testkit.Counter.Follow;
import io.actormesh.testkit.Counter.Increment;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests routes that pass a path parameter as the entity key. Only node 1 hosts the services. */
@MeshTest(nodes = 2, config = "actormesh.keyed.partitions = 8")
class EntityKeyRoutesTest {

  sealed interface Command {}

  record Label(String shelf, String text, ActorRef<String> replyTo) implements Command {}

  record Fill(Source<Integer, NotUsed> items, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> SHELF = ServiceContract.of("shelf", Command.class);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      node.host(Counter.CONTRACT, Placement.keyed(), Counter::create)
          .host(SHELF, Placement.keyed(), EntityKeyRoutesTest::shelf);
    }
    exposeCounter(node);
    node.expose(
        SHELF,
        http ->
            http.put("/labels/{text}/{shelf}", Label.class, route -> route.entityKey("shelf"))
                .post(
                    "/shelf/{id}/items",
                    Fill.class,
                    route ->
                        route
                            .entityKey("id")
                            .status(201)
                            .responseHeader("Location", "/shelf/{key}")));
  }

  private static void exposeCounter(MeshNodeBuilder node) {
    node.expose(
        Counter.CONTRACT,
        http ->
            http.post("/counters/{id}", Increment.class, route -> route.entityKey("id"))
                .patch("/counters/{id}", Add.class, route -> route.entityKey("id"))
                .get("/counters/{id}/changes", Follow.class, route -> route.entityKey("id")));
  }

  private static Behavior<Command> shelf(String key) {
    return Behaviors.receive(
        (context, command) -> {
          if (command instanceof Label label) {
            label.replyTo().tell(key + " " + label.shelf() + " " + label.text());
          } else if (command instanceof Fill fill) {
            var unused =
                fill.items()
                    .runWith(Sink.seq(), context.getSystem())
                    .thenAccept(items -> fill.replyTo().tell(key + items));
          }
          return Behaviors.same();
        });
  }

  @BeforeEach
  void awaitServices(MeshCluster mesh) {
    mesh.awaitVisible("counter", 1);
    mesh.awaitVisible("shelf", 1);
  }

  private static HttpResponse<String> send(
      MeshCluster mesh, String method, String path, String body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(mesh.uri(mesh.node(0), path))
            .method(method, BodyPublishers.ofString(body))
            .header("Content-Type", "application/json");
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString()).get(25, SECONDS);
  }

  @Test
  void pathParameterSelectsEntity(MeshCluster mesh) throws Exception {
    assertThat(send(mesh, "PATCH", "/counters/a%2Fb", "{\"amount\":5}").statusCode())
        .isEqualTo(202);
    assertThat(send(mesh, "POST", "/counters/a%2Fb", "").body())
        .contains("\"id\":\"a/b\",\"value\":6");
    assertThat(send(mesh, "POST", "/counters/c", "").body()).contains("\"id\":\"c\",\"value\":1");
  }

  @Test
  void componentWithSameNameAlsoReceivesKey(MeshCluster mesh) throws Exception {
    assertThat(send(mesh, "PUT", "/labels/tea/top", "").body()).isEqualTo("\"top top tea\"");
  }

  @Test
  void uploadReachesEntityAndLocationContainsEncodedKey(MeshCluster mesh) throws Exception {
    HttpResponse<String> response =
        send(mesh, "POST", "/shelf/a%3Fb/items", "1\n2\n", "Content-Type", "application/x-ndjson");

    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    assertThat(response.body()).isEqualTo("\"a?b[1, 2]\"");
    assertThat(response.headers().firstValue("Location")).contains("/shelf/a%3Fb");
  }

  @Test
  void streamsReachEntity(MeshCluster mesh) throws Exception {
    String path = "/counters/s/changes";
    assertThat(send(mesh, "GET", path, "").body()).startsWith("{\"id\":\"s\"");
    assertThat(send(mesh, "GET", path, "", "Accept", "text/event-stream").body())
        .containsPattern("data: ?\\{\"id\":\"s\"");

    CompletableFuture<String> first = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            first.complete(text.toString());
            return first;
          }
        };
    URI uri = URI.create(mesh.uri(mesh.node(0), path).toString().replace("http:", "ws:"));
    WebSocket socket = HTTP.newWebSocketBuilder().buildAsync(uri, listener).get(25, SECONDS);
    try {
      assertThat(first.get(25, SECONDS)).startsWith("{\"id\":\"s\"");
    } finally {
      socket.abort();
    }
  }

  @Test
  void rejectsInvalidKey(MeshCluster mesh) throws Exception {
    HttpResponse<String> response = send(mesh, "POST", "/counters/" + "k".repeat(201), "");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("at most 200");
  }

  @Test
  void serviceHasNoDefaultRoutes(MeshCluster mesh) throws Exception {
    HttpResponse<String> response = send(mesh, "POST", "/counter/increment", "");

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("POST /counters/{id}");
  }

  @Test
  void openApiDescribesKey(MeshCluster mesh) throws Exception {
    JsonNode paths =
        new ObjectMapper().readTree(send(mesh, "GET", "/openapi.json", "").body()).get("paths");
    JsonNode key = paths.get("/counters/{id}").at("/post/parameters/0");

    assertThat(key.toString())
        .contains("\"name\":\"id\"", "\"in\":\"path\"", "\"type\":\"string\"");
    assertThat(paths.has("/counter/increment")).isFalse();
  }

  @Test
  void reportsInvalidKeyOptions() {
    assertThatThrownBy(
            () ->
                MeshNode.builder()
                    .expose(
                        Counter.CONTRACT,
                        http ->
                            http.post("/a/{id}", Increment.class, route -> route.entityKey("id"))
                                .post("/b", Increment.class)
                                .post("/c", Increment.class, route -> route.entityKey("id"))
                                .post("/d/{id}", Increment.class)
                                .post(
                                    "/e",
                                    Increment.class,
                                    route -> route.responseHeader("X-A", "{key}"))
                                .post(
                                    "/f/{id}",
                                    Increment.class,
                                    route ->
                                        route.entityKey("id").responseHeader("X-A", "{key.id}"))))
        .isInstanceOfSatisfying(RouteException.class, e -> assertThat(e.findings()).hasSize(5))
        .hasMessageContainingAll(
            "the route has no entity key",
            "entityKey 'id' is not a path parameter",
            "or declare entityKey(\"id\")",
            "{key} requires entityKey()",
            "'{key.id}'");
  }

  @Test
  void nodeDoesNotStartIfRoutesContradictPlacement() {
    ServiceContract<Command> plain = ServiceContract.of("plain", Command.class);
    MeshNodeBuilder node =
        MeshNode.builder()
            .host(Counter.CONTRACT, Placement.keyed(), Counter::create)
            .expose(Counter.CONTRACT)
            .host(plain, () -> shelf(""))
            .expose(plain, http -> http.post("/a/{id}", Fill.class, route -> route.entityKey("id")))
            .host(SHELF, Placement.keyed("shelf"), EntityKeyRoutesTest::shelf)
            .expose(
                SHELF, http -> http.put("/b/{id}", Label.class, route -> route.entityKey("id")));

    assertThatThrownBy(node::start)
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(
            "its HTTP routes have no entity key",
            "the service is not keyed",
            "the key is the message component 'shelf'");
  }
}
