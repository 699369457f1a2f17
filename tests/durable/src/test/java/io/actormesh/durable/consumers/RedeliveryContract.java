package io.actormesh.durable.consumers;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.database.Sql;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a redelivery replays the first delivery, on every supported database. */
abstract class RedeliveryContract extends ScriptedConsumer {
  ServiceClient<Wallet.Command> client(ServiceClients clients, String style, String name) {
    return switch (style) {
      case "step" -> clients.client(WALLETS).step(name);
      case "key" -> clients.client(WALLETS).withIdempotencyKey(name);
      case "teller" -> clients.client(TELLER);
      default -> clients.client(WALLETS);
    };
  }

  /** Returns a handler that books the amounts one after another. */
  Attempt books(String style, long... amounts) {
    return clients -> {
      CompletionStage<?> all = completedFuture(true);
      for (long cents : amounts) {
        all = all.thenCompose(done -> book(client(clients, style, "n" + cents), id, "", cents));
      }
      return all;
    };
  }

  Object callAs(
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

  Attempt publishes(long cents, String... tags) {
    return clients ->
        clients
            .publisher(NOTICES)
            .publish(new Notice(id, cents, new LinkedHashSet<>(List.of(tags)), Instant.now()));
  }

  @Test
  void equalUnnamedCallsAreDistinct() {
    deliver(failingAfter(books("unnamed", 1, 1)), books("unnamed", 1, 1, 1));

    assertThat(settled().balance()).isEqualTo(3);
  }

  @Test
  void oneStepNameForTwoMessagesParksTheKey() {
    deliver(
        clients ->
            book(clients.client(WALLETS).step("pay"), id, "", 1)
                .thenCompose(done -> book(clients.client(WALLETS).step("pay"), id, "", 2)));

    awaitParked("script", "The step 'pay' was already used");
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

  @Test
  void handlerCanEraseItsOwnKey() {
    Attempt erase = clients -> clients.entities("orders").erase(id);
    deliver(
        failingAfter(erase),
        clients -> erase.apply(clients).thenCompose(done -> books("step", 1).apply(clients)));

    assertThat(settled().balance()).isOne();
    assertThat(get(mesh.entities("orders").events(id, 1, 10))).isEmpty();
  }
}
