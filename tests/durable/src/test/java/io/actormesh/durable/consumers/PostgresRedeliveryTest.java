package io.actormesh.durable.consumers;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@link RedeliveryContract} on PostgreSQL, and adds the tests of redeliveries whose logic is
 * the same on all databases.
 */
@Tag("full")
class PostgresRedeliveryTest extends RedeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() throws Exception {
    if (database != null) {
      database.close();
    }
  }

  private void topUp() {
    get(book(mesh.client(WALLETS), id, "top-up", 100));
  }

  @ParameterizedTest
  @ValueSource(strings = {"unnamed", "step", "key", "teller"})
  void reorderedCallsTakeEffectOnce(String style) {
    deliver(failingAfter(books(style, 1, 10, 100)), books(style, 100, 1, 10));

    assertThat(settled().balance()).isEqualTo(111);
  }

  @Test
  void stepsMayBeAddedAndOmitted() {
    deliver(failingAfter(books("step", 5, 100)), books("step", 1, 100));

    assertThat(settled().balance()).isEqualTo(106);
  }

  @Test
  void insertedUnnamedCallParksTheKeyUntilTheCallsAreNamed() {
    deliver(
        failingAfter(books("unnamed", 100)),
        clients -> books("unnamed", 1, 100).apply(clients).handle((reply, ignored) -> true));
    awaitParked("script", "name it with step(...)");
    assertThat(wallet().balance()).isEqualTo(100);

    script(failingAfter(books("step", 1, 100)), books("step", 1, 100));

    assertThat(settled().balance()).isEqualTo(101);
  }

  @Test
  void changedMessageCanTakeOverAPosition() {
    deliver(
        failingAfter(books("unnamed", 100)),
        clients -> book(clients.client(WALLETS).step("#1"), id, "changed", 7));

    assertThat(settled().balance()).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unnamed", "step", "key", "teller"})
  void rejectionFromWhichTheHandlerRecoveredIsReplayed(String style) {
    Attempt pay =
        clients ->
            books(style, -50)
                .apply(clients)
                .handle((balance, rejection) -> rejection == null ? "paid" : "declined")
                .thenCompose(note -> book(client(clients, style, "mark"), id, note, 0));
    deliver(failingAfter(pay));
    awaitParked("script", "Bug");
    topUp();

    script(pay);

    assertThat(settled()).isEqualTo(new Wallet.Statement(100, List.of("declined", "top-up")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"unnamed", "step", "key", "teller"})
  void errorReplyParksTheKeyAndIsEvaluatedAgain(String style) {
    deliver(
        clients ->
            client(clients, style, "debit")
                .<StatusReply<Long>>ask(
                    replyTo -> new Wallet.Book(id, "", -30, Optional.empty(), replyTo)));
    awaitParked("script", "insufficient funds");

    topUp();

    assertThat(settled().balance()).isEqualTo(70);
  }

  @Test
  void operatorCanHaveAHiddenRejectionEvaluatedAgain() {
    deliver(
        clients ->
            books("step", -30)
                .apply(clients)
                .exceptionally(
                    hidden -> {
                      throw new IllegalStateException("Payment failed");
                    }));
    awaitParked("script", "consumers reevaluate");
    topUp();

    await()
        .atMost(30, SECONDS)
        .until(() -> operate("script/reevaluate?key=" + id).body().contains("0"));

    assertThat(settled().balance()).isEqualTo(70);
  }

  @Test
  void messageWithoutAnOrderingKeyIsPublishedOnce() {
    deliver(failingAfter(publishes(1, "a", "b")), publishes(1, "b", "a"));

    assertThat(settled().notes()).containsExactly("notice");
  }

  @Test
  void rejectionThatFailsASubscriberIsEvaluatedAgain() {
    deliver(publishes(-30));
    awaitParked("wallets-from-notices", "insufficient funds");

    topUp();

    assertThat(settled().balance()).isEqualTo(70);
  }

  @Test
  void subscriptionHasItsOwnTimeout() {
    get(mesh.publisher(NOTICES).publish(id, new Notice(id, 0, Set.of("hang"), Instant.EPOCH)));

    // The wait is shorter than the default timeout.
    await()
        .atMost(25, SECONDS)
        .until(() -> get(mesh.node(0).consumers().skip("wallets-from-notices", id, 1)));
  }

  @Test
  void keyBelongsToTheIdentityOfTheBoundRequest() {
    assertThat(
            Stream.of("ann", "bob", null, "ann", "bob", null)
                .map(user -> callAs(user, TELLER, null)))
        .containsExactly(1L, 2L, 3L, 1L, 2L, 3L);
  }

  @Test
  void requiredKeyIsEnforcedAndAReplayIsMarked() {
    for (MeshNode node : mesh.nodes()) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(mesh.uri(node, "/wallets/charge"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString("{\"id\":\"" + id + "\"}"));
      Supplier<HttpResponse<String>> send =
          () ->
              get(
                  HttpClient.newHttpClient()
                      .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
      assertThat(send.get().statusCode()).isEqualTo(400);

      request.header("Idempotency-Key", node.name());
      assertThat(send.get().headers().firstValue("Idempotent-Replayed")).isEmpty();
      assertThat(send.get().headers().firstValue("Idempotent-Replayed")).contains("true");
    }
  }

  @Test
  void redeliveryDoesNotWriteErasedDataAgain() {
    deliver(failingAfter(books("unnamed", 5)));
    awaitParked("script", "Bug");

    get(mesh.entities("wallets").erase(id));

    awaitParked("script", "has been erased");
    assertThat(wallet().notes()).isEmpty();
  }

  @Test
  void pausedConsumerCanRedeliverAKey() throws Exception {
    deliver(books("step", 100));
    mesh.awaitConsumers();
    String redeliver = "script/redeliver?sequenceNumber=1&key=" + id;
    assertThat(operate(redeliver).body()).contains("consumers pause script");
    // The first pause creates the table if the schema lacks it.
    Sql.execute(url, "drop table actormesh_consumer_pause");

    assertThat(operate("script/pause").statusCode()).isEqualTo(200);
    deliver(books("step", 100, 7));
    assertThat(operate(redeliver).body()).contains("\"affected\"", "1");
    assertThat(ViewAdmin.get(mesh.node(1), "/mesh/v1/check"))
        .contains("is paused, with a backlog of 2 events");
    assertThat(operate("script/resume").statusCode()).isEqualTo(200);

    assertThat(settled().balance()).isEqualTo(214);
  }

  @Test
  void explicitKeyTakesOverAnUnnamedCall() {
    deliver(failingAfter(books("unnamed", 5)), books("key", 5));

    assertThat(settled().balance()).isEqualTo(5);
  }

  @Test
  void namingAPendingCallToAStatelessServiceParksTheKey() {
    deliver(
        failingAfter(books("teller", 5)),
        clients -> book(clients.client(TELLER).step("pay"), id, "", 5));

    awaitParked("script", "Remove the name");
    assertThat(wallet().balance()).isEqualTo(5);
  }

  @Test
  void rejectionThatTheHandlerCompensatedAndRethrewIsReplayed() {
    Attempt pay =
        clients ->
            books("step", -50)
                .apply(clients)
                .exceptionallyCompose(
                    rejection ->
                        books("step", 100)
                            .apply(clients)
                            .thenCompose(refunded -> CompletableFuture.failedFuture(rejection)));
    deliver(pay, pay, clients -> completedFuture(true));

    assertThat(settled().balance()).isEqualTo(100);
  }
}
