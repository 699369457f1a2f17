package io.actormesh.durable.idempotency;

import static io.actormesh.durable.idempotency.Purses.add;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.durable.idempotency.Purse.Style;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@link IdempotencyContract} on PostgreSQL, and adds the tests of idempotency keys whose
 * logic is the same on all databases.
 */
@Tag("full")
class PostgresIdempotencyTest extends IdempotencyContract {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Test
  void callThatTimesOutDuringItsWriteIsAnsweredByItsRepeat() throws SQLException {
    get(add(keyed("start"), id, 0, Style.PLAIN));
    CompletionStage<Long> repeat;
    try (Connection blocker = Sql.connect(url)) {
      blocker.setAutoCommit(false);
      Sql.execute(blocker, "lock table event_journal in share mode");
      assertThat(
              failure(add(keyed("k").withDeadline(Duration.ofSeconds(1)), id, 5, Style.PLAIN))
                  .code())
          .isEqualTo(FailureCode.DEADLINE);
      await().atMost(30, SECONDS).until(() -> Purse.runs(id).get() == 2);
      repeat = add(keyed("k"), id, 5, Style.PLAIN);
      assertThat(Sql.count(url, keys())).isOne();
    }

    assertThat(get(repeat)).isEqualTo(5);
    assertThat(Purse.runs(id)).hasValue(2);
  }

  private void awaitRuns(int runs) {
    await().atMost(30, SECONDS).until(() -> Purse.runs(id).get() == runs);
  }

  private void loseReplies() throws SQLException {
    Sql.execute(url, "update " + keys().replace(" where ", " set status = 1 where "));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "PLAIN",
        "REPLY_FIRST",
        "REPLY_THEN_STOP",
        "REPLY_LATER",
        "PERSIST_LATER",
        "PERSIST_TWICE",
        "WITH_TICKS"
      })
  void repeatGetsTheFirstReplyFromANewActor(Style style) {
    Purse.gate(id).complete(Done.done());
    long first = get(add(keyed("k"), id, 5, style));
    get(mesh.entities("purse").passivate(id));
    long after = get(add(keyed("other"), id, 100, Style.PLAIN));

    assertThat(get(add(keyed("k"), id, 5, style))).isEqualTo(first);
    assertThat(balance()).isEqualTo(after).isEqualTo(style == Style.PERSIST_TWICE ? 110 : 105);
    assertThat(Purse.runs(id)).hasValue(2);
  }

  @Test
  void localRemoteAndHttpCallsShareTheirKeys() {
    Set<String> tags = new LinkedHashSet<>(List.of("a", "b"));
    for (MeshNode node : mesh.nodes()) {
      CompletionStage<Long> call =
          node.asService()
              .client(Purse.CONTRACT)
              .withIdempotencyKey("k")
              .askWithStatus(replyTo -> new Purse.Add(id, 5, Style.PLAIN, tags, replyTo));
      assertThat(get(call)).isEqualTo(5);
    }

    assertThat(post("add", addJson(5), "k").body()).isEqualTo("5");
    assertThat(post("add", addJson(5), "\"k\"").body()).isEqualTo("5");
    HttpResponse<String> reused = post("add", addJson(6), "k");
    assertThat(reused.statusCode()).isEqualTo(422);
    assertThat(reused.body()).contains("MESH-IDEMPOTENCY-KEY-REUSED");
    assertThat(Purse.runs(id)).hasValue(1);
    assertThat(metrics(1))
        .containsPattern("mesh_deduplicated_calls_total\\{.*\"replayed\".*} [1-9]");
  }

  @Test
  void keysOfAuthenticatedIngressClientsDoNotCollide() {
    Purse.Command message =
        new Purse.Add(id, 5, Style.PLAIN, Set.of(), mesh.node(0).system().ignoreRef());
    List<Object> replies = new ArrayList<>();
    for (String client : List.of("ann@1", "bob@1", "ann@2")) {
      CallOptions options =
          new CallOptions(
              null,
              null,
              MeshCaller.ingress(client),
              null,
              client.substring(0, 3),
              0,
              null,
              Baggage.EMPTY,
              null,
              false,
              null,
              0,
              null,
              null,
              null,
              null);
      replies.add(
          get(
              remote()
                  .call(
                      Purse.CONTRACT.operationOf(message),
                      message,
                      options.withIdempotencyKey("k"))));
    }

    assertThat(replies).containsExactly(5L, 10L, 5L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\"", "actormesh:call:1", "a,b", "long"})
  void invalidHeaderIsRejected(String header) {
    HttpResponse<String> response =
        post("add", addJson(5), header.replace("long", "x".repeat(256)).split(",", -1));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("Idempotency-Key");
    assertThat(Purse.runs(id)).hasValue(0);
  }

  @Test
  void keyForAnOrdinaryOperationIsRejected() {
    HttpResponse<String> response = post("open", "{\"id\":\"" + id + "\"}", "k");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("not deduplicated");

    MeshFailure failure = failure(keyed("k").<Long>ask(replyTo -> new Purse.Open(id, replyTo)));
    assertThat(failure.code()).isEqualTo(FailureCode.BAD_REQUEST);
    assertThat(failure).hasMessageContaining("not deduplicated");
  }

  @Test
  void openApiDescribesTheHeaderOnlyForDeduplicatedOperations() throws Exception {
    JsonNode paths =
        new ObjectMapper()
            .readTree(send(HttpRequest.newBuilder(mesh.uri("/openapi.json"))).body())
            .get("paths");

    assertThat(paths.get("/purse/add").toString())
        .contains("Idempotency-Key", "\"409\"", "\"410\"", "\"422\"");
    assertThat(paths.get("/purse/open").toString())
        .doesNotContain("Idempotency-Key", "\"409\"", "\"410\"", "\"422\"");
  }

  @Test
  void callThatFailsBeforePersistingCanBeRepeated() {
    assertThat(failure(add(keyed("k"), id, 5, Style.THROW_ONCE)).code())
        .isEqualTo(FailureCode.SERVICE_FAILED);

    assertThat(get(add(keyed("k"), id, 5, Style.THROW_ONCE))).isEqualTo(5);
  }

  @Test
  void callWhoseLaterMessageFailsCanBeRepeatedAfterTheRestart() {
    Purse.gate(id).complete(Done.done());
    assertThat(failure(add(keyed("k"), id, 5, Style.RESTART_LATER_ONCE)).code())
        .isEqualTo(FailureCode.SERVICE_FAILED);

    assertThat(get(add(keyed("k"), id, 5, Style.RESTART_LATER_ONCE))).isEqualTo(5);
  }

  @Test
  void callThatOutlivesTheFailureOfAnotherCommandIsNotRunAgain() {
    CompletionStage<Long> first = add(keyed("k"), id, 5, Style.PERSIST_LATER);
    CompletionStage<Long> other = add(remote(), id, 0, Style.RESTART_TWICE);
    assertThat(List.of(first, other))
        .map(call -> failure(call).code())
        .containsOnly(FailureCode.SERVICE_FAILED);

    ServiceClient<Purse.Command> impatient = keyed("k").withDeadline(Duration.ofSeconds(10));
    assertThat(failure(add(impatient, id, 5, Style.PERSIST_LATER)).code())
        .isEqualTo(FailureCode.IDEMPOTENCY_KEY_IN_USE);
    Purse.gate(id).complete(Done.done());

    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> get(add(keyed("k"), id, 5, Style.PERSIST_LATER)) == 5);
    assertThat(balance()).isEqualTo(5);
  }

  @Test
  void keyOutlivesTheDeadlineOfItsCallEvenIfTheRetentionIsShorter() throws SQLException {
    get(keyed("k").<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));

    assertThat(Sql.count(url, keys() + " and expires > current_timestamp + interval '2' second"))
        .isOne();
  }

  @Test
  void storedErrorIsNeverReportedAsACallThatTookEffect() throws SQLException {
    get(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));
    Sql.execute(url, "update " + keys().replace(" where ", " set status = 3 where "));

    assertThat(failure(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo))).code())
        .isEqualTo(FailureCode.REJECTED);
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLY_LATER", "PERSIST_LATER"})
  void repeatWaitsForTheFirstCall(Style style) {
    CompletionStage<Long> first = add(keyed("k"), id, 5, style);
    CompletionStage<Long> repeat = add(keyed("k"), id, 5, style);
    assertThat(failure(add(keyed("k"), id, 6, style)).code())
        .isEqualTo(FailureCode.IDEMPOTENCY_KEY_REUSED);

    Purse.gate(id).complete(Done.done());

    assertThat(List.of(get(first), get(repeat), balance())).containsOnly(5L);
  }

  @Test
  void canceledCallKeepsItsKey() {
    CompletableFuture<Long> first =
        add(keyed("k"), id, 5, Style.PERSIST_LATER).toCompletableFuture();
    awaitRuns(1);
    first.cancel(false);
    Purse.gate(id).complete(Done.done());

    assertThat(get(add(keyed("k"), id, 5, Style.PERSIST_LATER))).isEqualTo(5);
    assertThat(Purse.runs(id)).hasValue(1);
  }

  @Test
  void stashedCallIsNotRepeatedAfterItsDeadline() {
    get(add(remote(), id, 0, Style.PLAIN));
    ServiceClient<Purse.Command> impatient = keyed("k").withDeadline(Duration.ofSeconds(1));
    assertThat(failure(add(impatient, id, 5, Style.STASH)).code()).isEqualTo(FailureCode.DEADLINE);
    await()
        .atMost(30, SECONDS)
        .until(
            () ->
                failure(add(impatient, id, 5, Style.STASH)).code()
                    == FailureCode.IDEMPOTENCY_KEY_IN_USE);

    get(remote().<Long>ask(replyTo -> new Purse.Open(id, replyTo)));

    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> get(add(keyed("k"), id, 5, Style.STASH)) == 6);
    assertThat(balance()).isEqualTo(6);
  }

  @Test
  void writeOfAnotherCommandIsNotReportedAsTheEffectOfAnUnansweredCall() throws SQLException {
    CompletionStage<Long> first = add(keyed("k"), id, 5, Style.PERSIST_LATER);
    get(remote().<Long>ask(replyTo -> new Purse.Open(id, replyTo)));
    assertThat(Sql.count(url, keys() + " and status = 0")).isOne();

    // Passivation stops the actor after its grace period.
    get(mesh.entities("purse").passivate(id));

    assertThat(failure(first).code()).isEqualTo(FailureCode.SERVICE_STOPPED);
    MeshFailure repeat = failure(add(keyed("k"), id, 5, Style.PERSIST_LATER));
    assertThat(repeat.code()).isEqualTo(FailureCode.IDEMPOTENCY_KEY_IN_USE);
    assertThat(repeat.started()).isEqualTo(Started.MAYBE);

    assertThat(get(mesh.entities("purse").releaseKeys(id))).isOne();
    Purse.gate(id).complete(Done.done());
    assertThat(get(add(keyed("k"), id, 5, Style.PERSIST_LATER))).isEqualTo(6);
  }

  @Test
  void meshRetriesAfterALostConnection() {
    CompletionStage<Long> call = add(remote(), id, 5, Style.REPLY_LATER);
    awaitRuns(1);

    mesh.network().drop(mesh.node(0), mesh.node(1));
    await().atMost(30, SECONDS).until(() -> metrics(0).contains("MESH-ENDPOINT-LOST"));
    Purse.gate(id).complete(Done.done());

    assertThat(get(call)).isEqualTo(5);
    assertThat(Purse.runs(id)).hasValue(1);
  }

  @Test
  void callsWithoutAKeyAreNotDeduplicated() {
    get(add(remote(), id, 5, Style.PLAIN));

    assertThat(get(add(remote(), id, 5, Style.PLAIN))).isEqualTo(10);
  }

  @Test
  void redeliveryRepeatsNoCallEvenIfTheOrderOfEntitiesChanges() {
    ServiceClient<Purse.Command> first = delivery();
    get(add(first, id + "-other", 1, Style.PLAIN));
    get(add(first, id, 1, Style.PLAIN));
    get(add(first, id, 1, Style.PLAIN));

    ServiceClient<Purse.Command> second = delivery();

    assertThat(get(add(second, id, 1, Style.PLAIN))).isEqualTo(1);
    assertThat(get(add(second, id, 1, Style.PLAIN))).isEqualTo(2);
    assertThat(get(add(second, id + "-other", 1, Style.PLAIN))).isEqualTo(1);
    assertThat(balance()).isEqualTo(2);
  }

  @Test
  void lostReplyIsReplacedOnlyIfItsTypeHasOneValue() throws SQLException {
    get(add(delivery(), id, 5, Style.PLAIN));
    get(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo)));
    loseReplies();

    assertThat(failure(add(delivery(), id, 5, Style.PLAIN)).code())
        .isEqualTo(FailureCode.REPLY_LOST);
    assertThat(get(delivery().<Done>ask(replyTo -> new Purse.Tip(id, replyTo))))
        .isEqualTo(Done.done());
    assertThat(balance()).isEqualTo(6);
  }

  @ParameterizedTest
  @EnumSource
  void failureOfACallWithEventsNeverBecomesASuccess(Purse.Fault fault) {
    Supplier<MeshFailure> charge =
        () -> failure(delivery().<Done>ask(replyTo -> new Purse.Charge(id, fault, replyTo)));

    assertThat(charge.get()).hasMessageContaining("The bank is down");
    assertThat(charge.get())
        .hasMessageContainingAll("MESH-SERVICE-FAILED", "not run again", "The bank is down");
    assertThat(balance()).isOne();

    get(mesh.entities("purse").erase(id));
    assertThat(charge.get()).hasMessageContaining("not run again").hasMessageNotContaining("bank");
    assertThat(balance()).isZero();
  }

  @Test
  void replyOfAnIncompatibleTypeIsReportedAsLost() throws SQLException {
    assertThat(post("add", addJson(5), "k").statusCode()).isEqualTo(200);
    try (Connection connection = Sql.connect(url)) {
      // The bytes are the CBOR encoding of the string "a".
      byte[] text = {0x61, 0x61};
      Sql.execute(
          connection,
          "update " + keys().replace(" where ", " set reply = ? where "),
          (Object) text);
    }

    HttpResponse<String> response = post("add", addJson(5), "k");

    assertThat(response.statusCode()).isEqualTo(410);
    assertThat(response.body()).contains("MESH-REPLY-LOST", "reply type");
  }

  private String addJson(long cents) {
    return "{\"tags\":[\"b\",\"a\"],\"style\":\"PLAIN\",\"id\":\"%s\",\"cents\":%d}"
        .formatted(id, cents);
  }

  private HttpResponse<String> post(String operation, String json, String... keys) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(mesh.uri("/purse/" + operation))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json));
    for (String key : keys) {
      request.header("Idempotency-Key", key);
    }
    return send(request);
  }

  private String metrics(int node) {
    return send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + mesh.node(node).adminPort() + "/metrics")))
        .body();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return get(HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
  }
}
