package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Command;
import io.actormesh.fixtures.Ledger.Overdrawn;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.view.View;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests groups of commands, which form while a lock on the journal holds back an earlier write. */
@Tag("extended")
class GroupCommitTest {

  private static final View<Balance> BALANCES =
      View.of("balances", 1, Ledger.CONTRACT, Balance.class)
          .fold(
              Posted.class,
              (row, event) -> Optional.of(row.orElse(Balance.EMPTY).after(event.value())));

  private static final List<Event<Posted>> CONSUMED = new CopyOnWriteArrayList<>();

  private static PostgresDatabase database;
  private static MeshCluster mesh;

  private final String id = UUID.randomUUID().toString();
  private ServiceClient<Command> client;

  @BeforeEach
  void createClient() {
    client = mesh.client(Ledger.CONTRACT);
  }

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(database.settings() + "actormesh.services.ledger.deadline = 60 s")
            .each(
                (node, index) -> {
                  Ledger.host(node);
                  node.view(BALANCES)
                      .consume(
                          EventConsumer.fromBeginning("audit", Ledger.CONTRACT, Posted.class),
                          (event, clients) ->
                              CompletableFuture.completedFuture(CONSUMED.add(event)));
                })
            .start();
    mesh.awaitConsumers();
    get(Ledger.read(mesh.client(Ledger.CONTRACT), "other"));
    database.execute(
        """
        create function refuse() returns trigger language plpgsql as 'begin raise exception ''refused''; end';
        create trigger refuse before insert on event_journal for each row
          when (position('refused' in new.event_payload) > 0) execute function refuse()
        """);
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  /** Sends commands while the entity writes its first event, which adds 10 cents. */
  private <T> T whileWriting(Supplier<T> commands) throws SQLException {
    get(Ledger.read(client, id));
    try (Connection lock = Sql.connect(database.url())) {
      lock.setAutoCommit(false);
      Sql.execute(lock, "lock table event_journal in share mode");
      var unused = Ledger.post(client, id, "first", 10);
      await()
          .atMost(60, SECONDS)
          .until(
              () ->
                  database.count(
                          "pg_locks where not granted and mode = 'RowExclusiveLock' and relation = 'event_journal'::regclass")
                      > 0);
      T calls = commands.get();
      // The host delivers its calls in order.
      get(Ledger.read(client, "other"));
      return calls;
    }
  }

  private long commits() throws SQLException {
    return database.count(
        "(select distinct xmin::text from event_journal where persistence_id = 'ledger|"
            + id
            + "') commits");
  }

  @Test
  void waitingCommandsSeeEachOtherAndShareOneCommit() throws Exception {
    List<CompletableFuture<Balance>> calls =
        whileWriting(
            () ->
                IntStream.range(0, 20).mapToObj(i -> Ledger.post(client, id, "p" + i, 1)).toList());

    assertThat(calls.stream().map(call -> get(call).cents()))
        .containsExactlyElementsOf(LongStream.rangeClosed(11, 30).boxed().toList());
    assertThat(commits()).isEqualTo(2);
    assertThat(get(mesh.view(BALANCES).awaiting(id, Duration.ofSeconds(30)).get(id)))
        .contains(get(calls.get(19)));
  }

  @Test
  void commandThatThrowsIsRejectedOrHasExpiredFailsAlone() throws Exception {
    List<CompletableFuture<Balance>> calls =
        whileWriting(
            () -> {
              List<CompletableFuture<Balance>> sent =
                  List.of(
                      Ledger.post(client, id, "a", -4),
                      Ledger.post(client, id, "throw", 1),
                      Ledger.post(client, id, "unfoldable", 1),
                      Ledger.post(client, id, "overdrawn", -7),
                      Ledger.post(client, id, "b", -6),
                      Ledger.post(client.withDeadline(Duration.ofMillis(200)), id, "expired", 1));
              assertThat(Stages.succeeds(sent.get(5))).isFalse();
              return sent;
            });

    assertThat(get(calls.get(0)).cents()).isEqualTo(6);
    assertThatThrownBy(calls.get(1)::join).hasMessageContaining("MESH-SERVICE-FAILED");
    assertThatThrownBy(calls.get(2)::join).hasMessageContaining("MESH-SERVICE-FAILED");
    assertThatThrownBy(calls.get(3)::join).hasRootCauseInstanceOf(Overdrawn.class);
    assertThat(get(calls.get(4)).cents()).isZero();
    assertThat(get(Ledger.read(client, id)).events()).isEqualTo(3);
    assertThat(commits()).isEqualTo(2);
  }

  @Test
  void failedCommitFailsItsReadsAndRejectionsTooAndTheEntityRecovers() throws Exception {
    List<CompletableFuture<Balance>> calls =
        whileWriting(
            () ->
                List.of(
                    Ledger.post(client, id, "a", -10),
                    Ledger.read(client, id),
                    Ledger.post(client, id, "overdrawn", -1),
                    Ledger.post(client, id, "refused", 1)));

    assertThat(calls)
        .allSatisfy(
            call -> assertThatThrownBy(call::join).hasMessageContaining("MESH-STATE-UNAVAILABLE"));
    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .until(() -> get(Ledger.read(client, id)).cents() == 10);
  }

  @Test
  void eachCommandHasItsOwnIdempotencyKeyAndStoredReply() throws Exception {
    Supplier<List<CompletableFuture<Balance>>> commands =
        () ->
            List.of(
                Ledger.postOnce(client.withIdempotencyKey("a"), id, "a", 1),
                Ledger.postOnce(client.withIdempotencyKey("no"), id, "no", -12),
                Ledger.postOnce(client.withIdempotencyKey("b"), id, "b", 2),
                Ledger.postOnce(client.withIdempotencyKey("a"), id, "a", 1));
    List<CompletableFuture<Balance>> first = whileWriting(commands);
    assertThat(get(first.get(3))).isEqualTo(get(first.get(0)));
    assertThatThrownBy(first.get(1)::join).hasRootCauseInstanceOf(Overdrawn.class);
    assertThat(commits()).isEqualTo(2);
    assertThat(
            database.count(
                "actormesh_idempotency_key k where k.persistence_id = 'ledger|"
                    + id
                    + "' and k.xmin::text in (select xmin::text from event_journal)"))
        .as("the keys that have committed with the events and their replies")
        .isEqualTo(2);
    get(mesh.entities("ledger").passivate(id));

    List<CompletableFuture<Balance>> repeats = commands.get();

    assertThat(get(repeats.get(0)).cents()).isEqualTo(11);
    assertThatThrownBy(repeats.get(1)::join).hasRootCauseInstanceOf(Overdrawn.class);
    assertThat(get(repeats.get(2)).cents()).isEqualTo(13);
    assertThat(get(Ledger.read(client, id)).events()).isEqualTo(3);
  }

  @Test
  void eachEventHasTheIdentityOfItsOwnCaller() throws Exception {
    ServiceClient<Command> ann = mesh.as("ann").client(Ledger.CONTRACT);
    ServiceClient<Command> bob = mesh.as("bob").client(Ledger.CONTRACT);
    ServiceClient<Command> eve = mesh.as("eve").client(Ledger.CONTRACT);
    List<CompletableFuture<?>> calls =
        whileWriting(
            () -> {
              List<CompletableFuture<?>> sent =
                  List.of(
                      Ledger.post(ann, id, "ann", 1),
                      Ledger.post(client, id, "nobody", 1),
                      client.tell(new Ledger.Note(id, "note")).toCompletableFuture(),
                      Ledger.post(bob, id, "bob", 1),
                      Ledger.read(eve, id));
              // Only the calls of one identity start in order.
              List.of(ann, bob, eve).forEach(caller -> get(Ledger.read(caller, "other")));
              return sent;
            });
    calls.forEach(Stages::get);
    mesh.awaitConsumers("audit");

    assertThat(commits()).isEqualTo(2);
    assertThat(
            CONSUMED.stream()
                .filter(event -> event.key().equals(id))
                .map(event -> event.value().name() + ":" + event.identity().orElse("")))
        .containsExactlyInAnyOrder("first:", "ann:ann", "nobody:", "note:", "bob:bob");
  }

  @Test
  void keyWhoseFirstWriteIsStillOpenDoesNotRecoverAsEmpty() throws Exception {
    get(Ledger.post(client, id + "-original", "first", 10));
    try (Connection formerOwner = Sql.connect(database.url())) {
      formerOwner.setAutoCommit(false);
      Sql.execute(
          formerOwner,
          """
          select pg_advisory_xact_lock(hashtextextended('ledger|ID', 7355026));
          insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            select 'ledger|ID', 1, writer, write_timestamp, '', event_ser_id, event_ser_manifest, event_payload
            from event_journal where persistence_id = 'ledger|ID-original'
          """
              .replace("ID", id));

      assertThat(Stages.succeeds(Ledger.read(client.withDeadline(Duration.ofSeconds(1)), id)))
          .isFalse();
      formerOwner.commit();
    }

    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .until(() -> get(Ledger.read(client, id)).cents() == 10);
  }

  @Test
  void groupEndsAtItsLimitInBytes() throws Exception {
    List<CompletableFuture<Balance>> calls =
        whileWriting(
            () ->
                IntStream.range(0, 6).mapToObj(i -> Ledger.fill(client, id, 4, 100_000)).toList());

    calls.forEach(Stages::get);
    assertThat(commits()).isEqualTo(3);
  }

  @Test
  void erasureDeletesTheEventsAndTheSnapshot() throws Exception {
    get(Ledger.fill(client, id, 250, 1));

    assertThat(get(mesh.entities("ledger").erase(id))).isGreaterThan(250);

    assertThat(database.count("snapshot where persistence_id = 'ledger|" + id + "'")).isZero();
    assertThat(get(Ledger.read(client, id))).isEqualTo(Balance.EMPTY);
  }
}
