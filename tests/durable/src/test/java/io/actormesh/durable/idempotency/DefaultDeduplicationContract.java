package io.actormesh.durable.idempotency;

import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Command;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the operations of a {@code DurableEntity} that are not declared deduplicated. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DefaultDeduplicationContract {

  public record Echo(String text, ActorRef<String> replyTo) {}

  private static final ServiceContract<Echo> ECHO = ServiceContract.of("echo", Echo.class);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private String url;
  private String id;
  private MeshCluster mesh;
  private ServiceClient<Command> client;

  /** Starts an empty database that accepts the user {@code shop}, and returns its URL. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s")
            .each(
                (node, index) -> {
                  Ledger.host(node);
                  node.host(ECHO, DefaultDeduplicationContract::echo)
                      .expose(Ledger.CONTRACT)
                      .expose(ECHO);
                })
            .start();
  }

  private static Behavior<Echo> echo() {

    return Behaviors.receiveMessage(
        echo -> {
          echo.replyTo().tell(echo.text());
          return Behaviors.same();
        });
  }

  @AfterAll
  void stop() throws Exception {
    try {
      if (mesh != null) {
        mesh.close();
      }
    } finally {
      stopDatabase();
    }
  }

  @BeforeEach
  void chooseKey() {
    id = UUID.randomUUID().toString();
    client = mesh.client(Ledger.CONTRACT);
  }

  private ServiceClient<Command> delivery() {
    return Purses.inDelivery(client, id);
  }

  private CompletableFuture<Balance> post(ServiceClient<Command> sender, long cents) {
    return Ledger.post(sender, id, "post", cents);
  }

  private Balance balance() {
    return get(Ledger.read(client, id));
  }

  private long storedKeys() throws SQLException {
    return Sql.count(url, "actormesh_idempotency_key where persistence_id = 'ledger|" + id + "'");
  }

  private HttpResponse<String> request(String path, String json) {
    return send(
        HttpRequest.newBuilder(mesh.uri(path))
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", "k")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return get(HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  @Test
  void repeatedHttpRequestReceivesTheFirstResponse() {
    String json = "{\"id\":\"" + id + "\",\"name\":\"post\",\"cents\":5}";
    HttpResponse<String> first = request("/ledger/post", json);
    HttpResponse<String> repeat = request("/ledger/post", json);

    assertThat(repeat.body()).isEqualTo(first.body());
    assertThat(repeat.headers().firstValue("Idempotent-Replayed")).hasValue("true");
    assertThat(request("/ledger/post", json.replace(":5", ":6")).statusCode()).isEqualTo(422);
    assertThat(balance().cents()).isEqualTo(5);
  }

  @Test
  void keyThatCannotBeHonoredFailsTheCall() {
    HttpResponse<String> response = request("/echo/echo", "{\"text\":\"a\"}");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("not deduplicated");
  }

  @Test
  void apiDocumentListsTheHeaderOnlyWhereItIsHonored() throws Exception {
    JsonNode paths =
        new ObjectMapper()
            .readTree(send(HttpRequest.newBuilder(mesh.uri("/openapi.json"))).body())
            .get("paths");

    assertThat(paths.get("/ledger/post").toString()).contains("Idempotency-Key", "422");
    assertThat(paths.get("/echo/echo").toString()).doesNotContain("Idempotency-Key");
  }

  @Test
  void callWithoutAKeyStoresNone() throws SQLException {
    get(post(client, 5));
    get(post(client, 5));

    assertThat(balance().cents()).isEqualTo(10);
    assertThat(storedKeys()).isZero();
  }

  @Test
  void redeliveryRecognizesItsCallsInAnyOrder() {
    ServiceClient<Command> first = delivery();
    List.of(1, 10, 10, 100).forEach(cents -> get(post(first, cents)));

    ServiceClient<Command> second = delivery();
    List<Long> replies =
        IntStream.of(100, 10, 1, 10, 1000)
            .mapToObj(cents -> get(post(second, cents)).cents())
            .toList();

    assertThat(replies).containsExactly(121L, 11L, 1L, 21L, 1121L);
  }

  @Test
  void redeliveryWithAChangedMessageDoesNotRun() {
    get(post(delivery(), 5));

    assertThat(failure(post(delivery(), 6)).code()).isEqualTo(FailureCode.IDEMPOTENCY_KEY_REUSED);
    assertThat(balance().cents()).isEqualTo(5);
  }

  @Test
  void stepTakesEffectOnceIfItsCallerHasNotStoredTheOutcome() throws SQLException {
    get(post(delivery().step("pay"), 5));
    Sql.execute(url, "delete from actormesh_idempotency_key where persistence_id like '$step%'");

    assertThat(get(post(delivery().step("pay"), 6)).cents()).isEqualTo(5);
  }

  @Test
  void readsOfADeliveryAreCurrentAndStoreNothing() throws SQLException {
    ServiceClient<Command> first = delivery();
    get(Ledger.read(first, id));
    get(Ledger.read(first, id));
    get(post(client, 5));

    assertThat(get(Ledger.read(delivery(), id)).cents()).isEqualTo(5);
    assertThat(storedKeys()).isZero();
  }

  @Test
  void redeliveryReceivesTheRejectionFromWhichItsHandlerHasRecovered() {
    assertThat(failure(post(delivery(), -5))).hasCauseInstanceOf(Ledger.Overdrawn.class);
    get(post(client, 10));

    assertThat(failure(post(delivery(), -5))).hasCauseInstanceOf(Ledger.Overdrawn.class);
  }

  @Test
  void oneWayMessageTakesEffectOnce() {
    for (int i = 0; i < 2; i++) {
      get(client.withIdempotencyKey("k").tell(new Ledger.Note(id, "keyed")));
      get(delivery().tell(new Ledger.Note(id, "delivered")));
    }

    assertThat(balance().events()).isEqualTo(2);
  }

  @Test
  void concurrentRepeatsTakeEffectOnceAcrossRecoveries() {
    for (int round = 1; round <= 3; round++) {
      // The last round has more keys than an entity reads into memory at first.
      int keys = 150 * round;
      for (int from = 0; from < keys; from += 30) {
        int start = from;
        IntStream.range(0, 60)
            .mapToObj(i -> post(client.withIdempotencyKey("k" + (start + i % 30)), 1))
            .toList()
            .forEach(Stages::get);
      }
      assertThat(balance().cents()).isEqualTo(keys);
      get(mesh.entities("ledger").passivate(id));
    }
  }

  @Test
  void erasureKeepsOnlyTheKeysOfDeliveries() throws SQLException {
    get(post(client.withIdempotencyKey("k"), 1));
    get(post(delivery(), 5));
    get(mesh.entities("ledger").erase(id));

    assertThat(storedKeys()).isOne();
    assertThat(failure(post(delivery(), 5)).code()).isEqualTo(FailureCode.REPLY_LOST);
  }

  @Test
  void keyExpiresAfterADay() {
    get(post(client.withIdempotencyKey("k"), 1));
    mesh.advance(Duration.ofHours(23));
    assertThat(get(post(client.withIdempotencyKey("k"), 1)).cents()).isOne();

    mesh.advance(Duration.ofHours(2));
    assertThat(get(post(client.withIdempotencyKey("k"), 1)).cents()).isEqualTo(2);
  }

  @Test
  void writeFailsIfAnotherOwnerHasStoredItsKey() throws SQLException {
    get(post(client.withIdempotencyKey("k"), 1));
    String table = "actormesh_idempotency_key set persistence_id = ";
    Sql.execute(url, "update " + table + "'hidden' where persistence_id = 'ledger|" + id + "'");
    get(mesh.entities("ledger").passivate(id));
    get(post(client.withIdempotencyKey("a"), 0));
    get(post(client.withIdempotencyKey("b"), 0));
    Sql.execute(url, "update " + table + "'ledger|" + id + "' where persistence_id = 'hidden'");

    await()
        .atMost(30, SECONDS)
        .until(() -> Stages.succeeds(post(client.withIdempotencyKey("k"), 1)));
    assertThat(balance().cents()).isOne();
  }
}
