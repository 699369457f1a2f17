package io.actormesh.durable.databases;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.state.StateInternals;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests stalled commits, old transactions and missing privileges. */
@Tag("full")
class PostgresStallsTest {
  private static final ServiceContract<Wallet.Command> EVENTS = Wallet.contract("events");
  private static final ServiceContract<Wallet.Command> STATES =
      ServiceContract.of("states", Wallet.Command.class);

  private static final class DurableWallet
      extends DurableStateBehavior<Wallet.Command, Wallet.Statement> {
    DurableWallet(String id) {
      super(PersistenceId.of("states", id));
    }

    @Override
    public Wallet.Statement emptyState() {
      return new Wallet.Statement(0, List.of());
    }

    @Override
    public CommandHandler<Wallet.Command, Wallet.Statement> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Wallet.Show.class, (state, show) -> Effect().reply(show.replyTo(), state))
          .onCommand(
              Wallet.Book.class,
              book ->
                  Effect()
                      .persist(new Wallet.Statement(book.cents(), List.of()))
                      .thenReply(book.replyTo(), state -> StatusReply.success(state.balance())))
          .build();
    }
  }

  private static MeshCluster start(String settings) {
    return MeshCluster.builder()
        .nodes(1)
        .config(settings)
        .each(
            (node, index) ->
                node.host(EVENTS, Wallet.placement(), id -> new Wallet(EVENTS, id, () -> {}))
                    .host(STATES, Wallet.placement(), DurableWallet::new)
                    .consume(
                        EventConsumer.fromNow("audit", EVENTS, Wallet.Booked.class),
                        (event, clients) -> completedFuture(true)))
        .start();
  }

  private static CompletionStage<Wallet.Statement> show(
      MeshCluster mesh, ServiceContract<Wallet.Command> service, String id) {
    return mesh.client(service).ask(replyTo -> new Wallet.Show(id, replyTo));
  }

  private static void setStandby(PostgresServer server, String name) throws SQLException {
    server.execute("alter system set synchronous_standby_names = '" + name + "'");
    // The checkpointer applies the setting, and no view shows when. A forced checkpoint would make
    // the next use of a sequence a commit of its own.
    server.execute("select pg_reload_conf(), pg_sleep(1)");
  }

  private static String check(MeshCluster mesh) {
    return ViewAdmin.get(mesh.node(0), "/mesh/v1/check");
  }

  @Test
  void entityDoesNotAnswerWhileTheOutcomeOfItsWriteIsUnknown() throws Exception {
    try (PostgresServer server = PostgresServer.start()) {
      server.execute("alter role shop set synchronous_commit = on");
      try (MeshCluster mesh = start(server.settings())) {
        List<ServiceContract<Wallet.Command>> services = List.of(EVENTS, STATES);
        // The first use of a sequence is a commit of its own, which would stall instead of the
        // write.
        services.forEach(service -> get(book(mesh.client(service), "bob", "", 1)));
        setStandby(server, "absent");
        assertThat(
                services.stream()
                    .map(service -> book(mesh.client(service), "ann", "", 100))
                    .toList())
            .noneMatch(Stages::succeeds);
        // The node abandons its connections after 10 seconds.
        await()
            .atMost(30, SECONDS)
            .until(
                () ->
                    server.count(
                            "pg_stat_activity where wait_event = 'SyncRep' and xact_start < now() - interval '12 s'")
                        >= 2);

        for (ServiceContract<Wallet.Command> service : services) {
          await().atMost(30, SECONDS).until(() -> Stages.succeeds(show(mesh, service, "eve")));
          assertThat(failure(show(mesh, service, "ann")).code())
              .isEqualTo(FailureCode.STATE_UNAVAILABLE);
        }
        setStandby(server, "");
        for (ServiceContract<Wallet.Command> service : services) {
          await().atMost(60, SECONDS).until(() -> Stages.succeeds(show(mesh, service, "ann")));
          assertThat(get(show(mesh, service, "ann")).balance()).isEqualTo(100);
        }
      }
    }
  }

  @Test
  void userWithoutDdlRightsIsGrantedAccessAndWarnedOfProblems() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      String role = database.name() + "_app";
      database.execute(
          StateInternals.script("postgresql") + "drop table actormesh_idempotency_key");
      database.execute(
          """
          create role %1$s login;
          grant all on all tables in schema public to %1$s;
          grant all on all sequences in schema public to %1$s;
          alter role %1$s set default_transaction_isolation = serializable
          """
              .formatted(role));
      database.execute(StateInternals.script("postgresql", "idempotency-keys"));
      database.execute(
          StateInternals.script("postgresql", "consumers") + "drop table actormesh_consumer_pause");
      try (MeshCluster mesh = start(database.settings() + "\nactormesh.state.user = " + role);
          Connection old = Sql.connect(database.url())) {
        assertThat(get(book(mesh.client(EVENTS), "ann", "", 1))).isOne();
        mesh.awaitConsumers();
        assertThat(ViewAdmin.select(mesh, "show transaction_isolation"))
            .containsExactly("read committed");
        Supplier<CompletionStage<?>> pause =
            () -> mesh.node(0).consumers().change("audit", ConsumerChange.PAUSE, "", 0);
        assertThat(Stages.cause(pause.get()))
            .hasMessageContaining("meshctl tables <your jar> postgresql consumers");
        database.execute(StateInternals.script("postgresql", "consumers"));
        get(pause.get());
        assertThat(check(mesh)).doesNotContain("GRANT", "old transaction");

        database.execute("revoke insert on actormesh_idempotency_key from " + role);
        Sql.execute(old, "begin isolation level repeatable read; select 1");
        database.execute(
            "do $$ begin for i in 1..6000 loop perform txid_current(); commit; end loop; end $$");

        await()
            .atMost(30, SECONDS)
            .untilAsserted(
                () ->
                    assertThat(check(mesh))
                        .contains(
                            "GRANT INSERT ON actormesh_idempotency_key TO " + role,
                            "old transaction"));
      }
    }
  }
}
