package io.actormesh.durable.consumers;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.database.Sql;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a redelivery replays the first delivery, on every supported database. */
abstract class RedeliveryContract extends ScriptedConsumer {
  private ServiceClient<Wallet.Command> client(ServiceClients clients, String style, String name) {
    return switch (style) {
      case "step" -> clients.client(WALLETS).step(name);
      case "key" -> clients.client(WALLETS).withIdempotencyKey(name);
      case "teller" -> clients.client(TELLER);
      default -> clients.client(WALLETS);
    };
  }

  /** Returns a handler that books the amounts one after another. */
  private Attempt books(String style, long... amounts) {
    return clients -> {
      CompletionStage<?> all = completedFuture(true);
      for (long cents : amounts) {
        all = all.thenCompose(done -> book(client(clients, style, "n" + cents), id, "", cents));
      }
      return all;
    };
  }

  private void topUp() {
    get(book(mesh.client(WALLETS), id, "top-up", 100));
  }

  private Object callAs(
      @Nullable String user,
      ServiceContract<Wallet.Command> service,
      @Nullable TraceContext trace) {
    Wallet.Command message =
        new Wallet.Book(id, "key 1", 1, Optional.empty(), mesh.node(0).system().ignoreRef());
    CallOptions options =
        new CallOptions(
            null,
            null,
            MeshCaller.ingress("n"),
            trace,
            user,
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
    return get(mesh.client(service).call(service.operationOf(message), message, options));
  }

  private Attempt publishes(long cents, String... tags) {
    return clients ->
        clients
            .publisher(NOTICES)
            .publish(new Notice(id, cents, new LinkedHashSet<>(List.of(tags)), Instant.now()));
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"unnamed", "step", "key", "teller"})
  void reorderedCallsTakeEffectOnce(String style) {
    deliver(failingAfter(books(style, 1, 10, 100)), books(style, 100, 1, 10));

    assertThat(settled().balance()).isEqualTo(111);
  }

  @Test
  void equalUnnamedCallsAreDistinct() {
    deliver(failingAfter(books("unnamed", 1, 1)), books("unnamed", 1, 1, 1));

    assertThat(settled().balance()).isEqualTo(3);
  }

  @Tag("full")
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

  @Tag("full")
  @Test
  void changedMessageCanTakeOverAPosition() {
    deliver(
        failingAfter(books("unnamed", 100)),
        clients -> book(clients.client(WALLETS).step("#1"), id, "changed", 7));

    assertThat(settled().balance()).isEqualTo(100);
  }

  @Test
  void oneStepNameForTwoMessagesParksTheKey() {
    deliver(
        clients ->
            book(clients.client(WALLETS).step("pay"), id, "", 1)
                .thenCompose(done -> book(clients.client(WALLETS).step("pay"), id, "", 2)));

    awaitParked("script", "The step 'pay' was already used");
  }

  @Tag("full")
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

  @Tag("full")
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

  @Tag("full")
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
  void declineCommitsWithItsEvent() {
    failAfterCommit.set(true);

    deliver(
        clients ->
            clients
                .client(WALLETS)
                .<StatusReply<Done>>ask(replyTo -> new Wallet.Charge(id, replyTo))
                .thenCompose(
                    reply ->
                        book(
                            clients.client(WALLETS),
                            id,
                            String.valueOf(reply.getError().getMessage()),
                            0)));

    assertThat(settled().notes()).containsExactly("charge", "card declined");
    assertThat(failAfterCommit).isFalse();
  }

  @Tag("full")
  @Test
  void explicitKeyOutlivesItsRetentionWhileItsEventMayBePending() throws Exception {
    deliver(books("key", 1));
    mesh.awaitConsumers();

    assertThat(
            Sql.count(
                url,
                "actormesh_idempotency_key where persistence_id = 'wallets|"
                    + id
                    + "' and expires > current_timestamp + interval '6' day"))
        .isOne();
  }

  @Test
  void messageWithoutAnOrderingKeyIsPublishedOnce() {
    deliver(failingAfter(publishes(1, "a", "b")), publishes(1, "b", "a"));

    assertThat(settled().notes()).containsExactly("notice");
  }

  @Tag("full")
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

  @Tag("full")
  @Test
  void keyBelongsToTheIdentityOfTheBoundRequest() {
    assertThat(
            Stream.of("ann", "bob", null, "ann", "bob", null)
                .map(user -> callAs(user, TELLER, null)))
        .containsExactly(1L, 2L, 3L, 1L, 2L, 3L);
  }

  @Test
  void traceAndIdentityFollowEventsAndTopics() {
    TraceContext trace = TraceContext.root(new Random(1));
    script(failingAfter(publishes(1)), publishes(1));

    assertThat(callAs("ann", ORDERS, trace)).isEqualTo(1L);
    mesh.awaitConsumers();

    assertThat(seen)
        .filteredOn(each -> each.traceId().equals(trace.traceId()))
        .hasSize(3)
        .allMatch(each -> each.identity().equals(Optional.of("ann")))
        .map(Seen::id)
        .satisfies(ids -> assertThat(Set.copyOf(ids)).hasSize(2));
  }

  @Tag("full")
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
  void handlerCanEraseItsOwnKey() {
    Attempt erase = clients -> clients.entities("orders").erase(id);
    deliver(
        failingAfter(erase),
        clients -> erase.apply(clients).thenCompose(done -> books("step", 1).apply(clients)));

    assertThat(settled().balance()).isOne();
    assertThat(get(mesh.entities("orders").events(id, 1, 10))).isEmpty();
  }

  @Tag("full")
  @Test
  void redeliveryDoesNotWriteErasedDataAgain() {
    deliver(failingAfter(books("unnamed", 5)));
    awaitParked("script", "Bug");

    get(mesh.entities("wallets").erase(id));

    awaitParked("script", "has been erased");
    assertThat(wallet().notes()).isEmpty();
  }

  @Tag("full")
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

  @Tag("full")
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

  @Tag("full")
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
