package io.actormesh.durable.views;

import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.state.StateInternals;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the data of one key does not stop a view. */
@Tag("full")
class ViewResilienceTest {
  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");
  private static final ServiceContract<Query> REPORTS = ServiceContract.of("reports", Query.class);
  private static final List<String> NOTES =
      List.of("a\0b", "a\uFFFDb", "cut \uD83D", "日".repeat(600) + "1", "日".repeat(600) + "2");

  record Row(String note, List<String> nested, LocalDate until, Instant since, long balance) {}

  sealed interface Query {}

  record Page(String cursor, ActorRef<StatusReply<ViewPage<Row>>> replyTo) implements Query {}

  private static Optional<Row> row(String note, long balance) {
    return Optional.of(
        new Row(note, List.of(note), LocalDate.MAX.minusDays(balance), Instant.MIN, balance));
  }

  private final AtomicInteger factor = new AtomicInteger(1);

  private final View<Row> view =
      View.of("rows", 1, WALLETS, Row.class)
          .fold(Wallet.Booked.class, this::fold)
          .fromSnapshot(Wallet.Statement.class, (key, state) -> row("", state.balance()))
          .index("note")
          .index("since", "until");

  private Optional<Row> fold(Optional<Row> row, Event<Wallet.Booked> event) {
    if (event.key().equals("poison")) {
      throw new IllegalStateException("Bug");
    }
    return row(
        event.value().note(),
        row.map(Row::balance).orElse(0L) + factor.get() * event.value().cents());
  }

  @Test
  void viewIsBuiltOnH2() throws Exception {
    String url = "jdbc:h2:mem:resilience;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    try {
      check(url);
    } finally {
      Sql.execute(url, "shutdown");
    }
  }

  @Test
  void viewIsBuiltOnPostgres() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      check(database.url());
    }
  }

  private static MeshCluster start(String url, Consumer<MeshNodeBuilder> additions) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(url))
        .each(
            (node, index) ->
                additions.accept(
                    node.host(
                        WALLETS, Wallet.placement(), id -> new Wallet(WALLETS, id, () -> {}))))
        .start();
  }

  private void check(String url) throws Exception {
    try (MeshCluster mesh = start(url, node -> {})) {
      IntStream.range(0, 13).forEach(i -> get(book(mesh.client(WALLETS), "pruned", "", 1)));
      IntStream.range(0, NOTES.size())
          .forEach(i -> get(book(mesh.client(WALLETS), "k" + i, NOTES.get(i), i)));
      get(book(mesh.client(WALLETS), "poison", "", 1));
      await()
          .atMost(30, SECONDS)
          .until(
              () -> Sql.count(url, "event_journal where persistence_id = 'wallets|pruned'") < 13);
    }
    try (MeshCluster mesh = start(url, node -> node.view(view).hostWith(REPORTS, this::reports))) {
      ViewClient<Row> rows = mesh.view(view);
      await().atMost(60, SECONDS).until(() -> get(rows.status()) == ViewStatus.READY);
      assertThat(get(rows.get("pruned"))).isEqualTo(row("", 13));
      for (String note : NOTES) {
        assertThat(get(rows.where("note", note).page(10)).rows())
            .map(Row::note)
            .containsExactly(note);
      }
      assertThat(
              get(rows.where("since", Instant.MIN).where("until", LocalDate.MAX).page(10)).rows())
          .map(Row::balance)
          .containsExactly(0L);
      for (String field : List.of("note", "since")) {
        String cursor = get(rows.orderBy(field).page(5)).next().orElseThrow();
        assertThat(get(rows.orderBy(field).page(5, cursor)).rows()).hasSize(1);
      }
      checkRebuild(mesh);
      assertThat(queryFailure(mesh, "damaged")).isEqualTo(FailureCode.BAD_REQUEST);
      Sql.execute(url, "drop table " + StateInternals.quote(view.table().name()));
      assertThat(queryFailure(mesh, "")).isEqualTo(FailureCode.VIEW_UNAVAILABLE);
    }
  }

  private void checkRebuild(MeshCluster mesh) {
    factor.set(10);
    for (ConsumerChange change :
        List.of(ConsumerChange.PAUSE, ConsumerChange.REDELIVER, ConsumerChange.RESUME)) {
      get(mesh.node(0).consumers().change(view.table().consumer(), change, "k1", 1));
    }
    await()
        .atMost(30, SECONDS)
        .until(() -> get(mesh.view(view).get("k1")).equals(row(NOTES.get(1), 10)));
  }

  private static FailureCode queryFailure(MeshCluster mesh, String cursor) {
    return failure(
            mesh.client(REPORTS).<ViewPage<Row>>askWithStatus(replyTo -> new Page(cursor, replyTo)))
        .code();
  }

  private Behavior<Query> reports(ServiceClients clients) {
    return Behaviors.receive(Query.class)
        .onMessage(
            Page.class,
            page -> {
              var unused =
                  clients
                      .onBehalfOf(page.replyTo())
                      .view(view)
                      .page(1, page.cursor())
                      .thenApply(StatusReply::success)
                      .exceptionally(StatusReply::error)
                      .thenAccept(page.replyTo()::tell);
              return Behaviors.same();
            })
        .build();
  }
}
