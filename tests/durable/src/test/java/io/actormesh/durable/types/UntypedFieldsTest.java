package io.actormesh.durable.types;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.testkit.MeshCluster;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the untyped fields of an entity through HTTP, the journal and a view. */
@Tag("extended")
class UntypedFieldsTest {

  sealed interface Command {}

  record Put(String id, Map<String, Object> data, ActorRef<Done> replyTo) implements Command {}

  record Get(String id, ActorRef<Document> replyTo) implements Command {}

  record Document(Map<String, Object> data) {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("documents", Command.class);

  private static final DurableEntity<Command, Document, Document> ENTITY =
      DurableEntity.builder(CONTRACT, Document.class, Document.class)
          .emptyState(id -> new Document(Map.of()))
          .fold((state, event) -> event)
          .on(
              Put.class,
              Put::replyTo,
              (state, put) -> persist(new Document(put.data()), next -> Done.getInstance()))
          .on(Get.class, Get::replyTo, (state, get) -> reply(state))
          .build();

  private static final View<Document> VIEW =
      View.of("documents", 1, CONTRACT, Document.class)
          .fold(Document.class, (row, event) -> Optional.of(event.value()));

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @SuppressWarnings("NullAway.Init")
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (node, index) ->
                    node.host(ENTITY, Placement.keyed("id")).expose(CONTRACT).view(VIEW))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void decimalsKeepTheirDigits() throws Exception {
    String data = "{\"eth\":1.000000000000000001,\"price\":19.90,\"tiny\":1E-400,\"huge\":1E+9999}";

    assertThat(post("put", "{\"id\":\"a\",\"data\":" + data + "}").statusCode()).isEqualTo(204);

    assertThat(post("get", "{\"id\":\"a\"}").body()).isEqualTo("{\"data\":" + data + "}");
    assertThat(row("a")).containsEntry("price", new BigDecimal("19.90"));
  }

  @Test
  void unpairedSurrogateOfAnHttpClientIsRejected() throws Exception {
    assertThat(post("put", "{\"id\":\"b\",\"data\":{\"title\":\"a\\udc00b\"}}").statusCode())
        .isEqualTo(400);
    assertThat(post("get", "{\"id\":\"b\"}").body()).isEqualTo("{\"data\":{}}");
  }

  @Test
  void textOfAJavaCallerIsReadableOrRejected() throws Exception {
    Map<String, Object> data = Map.of("\0", "a\udc00b\0");

    put("c", data);
    assertThatThrownBy(() -> put("c", Map.of("\udc00", 1))).hasMessageContaining("surrogate");

    assertThat(post("get", "{\"id\":\"c\"}").body())
        .isEqualTo("{\"data\":{\"\\u0000\":\"a\\uDC00b\\u0000\"}}");
    assertThat(row("c")).isEqualTo(data);
  }

  private static void put(String id, Map<String, Object> data) throws Exception {
    mesh.client(CONTRACT).<Done>ask(to -> new Put(id, data, to)).get(30, SECONDS);
  }

  private static Map<String, Object> row(String id) throws Exception {
    mesh.awaitConsumers();
    return mesh.view(VIEW).get(id).toCompletableFuture().get(30, SECONDS).orElseThrow().data();
  }

  private static HttpResponse<String> post(String operation, String body) throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(mesh.uri("/documents/" + operation))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
