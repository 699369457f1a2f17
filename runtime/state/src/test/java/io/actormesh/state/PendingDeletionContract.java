package io.actormesh.state;

import static io.actormesh.state.sql.ConsumerFixture.acknowledgement;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.consumer.PendingPages;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.JournalProtocol.DeleteMessagesTo;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol.DeleteSnapshots;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Test;

/** Tests the deletion of events and the erasure of keys while events are pending. */
abstract class PendingDeletionContract extends ConsumerStoreContract {

  PendingDeletionContract(ConsumerFixture db) {
    super(db);
  }

  /** Deletes events through the journal, as snapshot retention does. */
  private void deleteUpTo(String key, long number) {
    var journal =
        Persistence.get(db.kit.system()).journalFor("jdbc-journal", ConfigFactory.empty());
    var probe = db.kit.<Object>createTestProbe();
    var replyTo = Adapter.toClassic(probe.ref());
    journal.tell(new DeleteMessagesTo(source.persistenceId(key), number, replyTo), replyTo);
    probe.expectMessageClass(DeleteMessagesSuccess.class, Duration.ofSeconds(30));
  }

  @Test
  void deletionByAnyNodeSparesPendingEventsAndFinishesLater() throws Exception {
    checkDeferredDeletion();
  }

  @Test
  void deletionByAConsumingNodeSparesPendingEventsAndFinishesLater() throws Exception {
    var unused =
        store.listen(
            source,
            new ConsumerStore.Listener() {
              @Override
              public void onCommitted(List<StoredEvent> events, boolean contiguous) {}

              @Override
              public void onErased(String key) {}
            });
    checkDeferredDeletion();

    db.persist(source, "b", "one", "two");
    store.skip(fromNow(), "b", 2);
    deleteUpTo("b", Long.MAX_VALUE);
    assertThat(storedEvents("b")).isEqualTo(1);
    assertThat(db.persist(source, "b", "three")).containsExactly("three");
  }

  private void checkDeferredDeletion() throws Exception {
    db.persist(source, "a", "one");
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "two", "three", "four", "five");
    deleteUpTo("a", 4);
    deleteUpTo("a", 4);

    assertThat(store.cleanUp()).isFalse();
    assertThat(storedEvents("a")).isEqualTo(4);
    assertThat(db.persist(source, "a")).containsExactly("five");
    assertThat(db.payloads(consumer, "a")).containsExactly("two", "three", "four", "five");

    store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a").subList(0, 1)));
    await().atMost(30, SECONDS).until(() -> !store.cleanUp() && storedEvents("a") == 3);
    store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a")));
    // The journal keeps the last deleted event as a marker.
    await().atMost(30, SECONDS).until(() -> !store.cleanUp() && storedEvents("a") == 2);
    String deferred = "actormesh_deferred_deletion where persistence_id = ";
    assertThat(Sql.count(db.url, deferred + "'" + source.persistenceId("a") + "'")).isZero();
    assertThat(db.persist(source, "a", "six")).containsExactly("five", "six");
  }

  @Test
  void registrationFromTheBeginningCountsKeysWithDeletedEvents() throws Exception {
    db.persist(source, "a", "one", "two", "three");
    db.persist(source, "b", "one");
    deleteUpTo("a", 2);
    RegisteredConsumer consumer = db.register(name, source, true);

    assertThat(consumer.incompleteKeys()).isEqualTo(1);
    assertThat(db.payloads(consumer, "a")).containsExactly("three");
  }

  @Test
  void erasureFailsWhileAConsumerHasPendingEvents() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one");
    String id = source.persistenceId("a");

    assertThat(db.database.erasureObstacle(id, StateDatabase.Handled.NONE)).isPresent();
    assertThatThrownBy(() -> db.erase(id)).hasMessageContainingAll(name, "pending events");
    assertThat(db.payloads(consumer, "a")).containsExactly("one");

    assertThat(store.skip(consumer, "a", Long.MAX_VALUE)).isEqualTo(1);
    assertThat(db.erase(id)).isEqualTo(1);
  }

  private void addReminder(String key) throws SQLException {
    try (Connection connection = Sql.connect(db.url)) {
      String sql = "INSERT INTO actormesh_reminder VALUES (?, ?, 'due', 1, 0, 1, 0, 'type', ?)";
      Jdbc.update(connection, sql, source.service(), key, new byte[1]);
    }
  }

  private long reminders() throws SQLException {
    return Sql.count(db.url, "actormesh_reminder where service = '" + source.service() + "'");
  }

  @Test
  void failedErasureKeepsTheReminders() throws Exception {
    fromNow();
    db.persist(source, "a", "one");
    addReminder("a");

    assertThatThrownBy(() -> db.erase(source.persistenceId("a")))
        .hasMessageContaining("pending events");
    assertThat(reminders()).isOne();
  }

  @Test
  void largeEntityIsUnavailableUntilAnyRunCompletesItsErasure() throws Exception {
    RegisteredConsumer view = view();
    StateDatabase.Erasure erasure = ConsumerFixture.erasure(source.persistenceId("a"));
    db.fill(erasure.persistenceId(), 1, 4500, 1);
    db.persist(source, "other", "kept");
    addReminder("a");
    Sql.execute(db.url, "insert into " + source.service() + " values ('a')");

    StateDatabase.Erased run = db.database.erase(erasure, Duration.ZERO);
    int rows = run.rows();
    assertThat(run.complete()).isFalse();
    assertThat(db.database.incompleteErasures(source.service())).containsExactly("a");
    assertThat(reminders()).isZero();
    while (!run.complete()) {
      // The actor stops by itself only if its recovery fails.
      db.kit
          .createTestProbe()
          .expectTerminated(
              db.kit.spawn(new Notes(erasure.persistenceId())), Duration.ofSeconds(30));
      run = db.database.resumeErasure(erasure, Duration.ZERO);
      assertThat(run.rows()).isLessThanOrEqualTo(RowRange.STEP + 3);
      rows += run.rows();
    }

    assertThat(rows).isEqualTo(4502);
    assertThat(reminders()).isZero();
    assertThat(db.keys(view)).containsExactly("other");
    assertThat(db.database.incompleteErasures(source.service())).isEmpty();
    assertThat(db.persist(source, "a", "new")).containsExactly("new");
    assertThat(db.database.resumeErasure(erasure, Duration.ZERO).rows()).isZero();
    assertThat(storedEvents("a")).isOne();
  }

  @Test
  void consumerThatRegistersDuringAnErasureDoesNotBlockIt() throws Exception {
    StateDatabase.Erasure erasure = ConsumerFixture.erasure(source.persistenceId("a"));
    db.fill(erasure.persistenceId(), 1, 4500, 1);
    assertThat(db.database.erase(erasure, Duration.ZERO).complete()).isFalse();
    RegisteredConsumer late = db.register("late-" + source.service(), source, true);

    assertThat(db.database.resumeErasure(erasure, Duration.ofMinutes(1)).complete()).isTrue();

    assertThat(storedEvents("a")).isZero();
    assertThat(db.keys(late)).isEmpty();
  }

  @Test
  void erasureContinuesIfARetentionHasDeletedItsFirstTombstone() throws Exception {
    StateDatabase.Erasure erasure = ConsumerFixture.erasure(source.persistenceId("a"));
    db.fill(erasure.persistenceId(), 1, 4500, 1);
    assertThat(db.database.erase(erasure, Duration.ZERO).complete()).isFalse();
    Sql.execute(
        db.url,
        "delete from event_journal where sequence_number = 1 and persistence_id = '"
            + erasure.persistenceId()
            + "'");

    assertThat(db.database.resumeErasure(erasure, Duration.ofMinutes(1)).complete()).isTrue();

    assertThat(storedEvents("a")).isZero();
  }

  @Test
  void keyWithOnlyRemindersIsUnavailableUntilItsErasureEnds() throws Exception {
    RegisteredConsumer consumer = fromNow();
    StateDatabase.Erasure erasure = ConsumerFixture.erasure(source.persistenceId("a"));
    String numbers = db.url.startsWith("jdbc:h2:") ? "SYSTEM_RANGE" : "generate_series";
    try (Connection connection = Sql.connect(db.url)) {
      String sql =
          "INSERT INTO actormesh_reminder SELECT ?, 'a', 'r' || x, 1, 0, 1, 0, 'type', ? FROM ";
      Jdbc.update(connection, sql + numbers + "(1, 4500) n(x)", source.service(), new byte[1]);
    }
    StateDatabase.Erased first = db.database.erase(erasure, Duration.ZERO);
    db.kit
        .createTestProbe()
        .expectTerminated(db.kit.spawn(new Notes(erasure.persistenceId())), Duration.ofSeconds(30));
    assertThat(db.keys(consumer)).isEmpty();

    StateDatabase.Erased rest = db.database.resumeErasure(erasure, Duration.ofMinutes(1));

    assertThat(first.rows() + rest.rows()).isEqualTo(4500);
    assertThat(reminders()).isZero();
    assertThat(db.persist(source, "a", "new")).containsExactly("new");
  }

  @Test
  void backlogOfSeveralPagesIsCountedAndRetriedExactly() throws Exception {
    RegisteredConsumer consumer = fromNow();
    int keys = 2 * PendingPages.ROWS + 7;
    String numbers = db.url.startsWith("jdbc:h2:") ? "SYSTEM_RANGE" : "generate_series";
    Sql.execute(
        db.url,
        ("insert into actormesh_pending (consumer_id, partition_id, first_number, last_number,"
                + " since, entity_key, failed_number, attempts, next_attempt, last_error) select "
                + consumer.id()
                + ", mod(x, 8), 1, 2, x, 'k' || x, 1, 9, 5, 'e'")
            + (" from " + numbers + "(1, " + keys + ") n(x)"));

    assertThat(store.backlog(consumer))
        .isEqualTo(
            new ConsumerBacklog(2L * keys, keys, Optional.of(Instant.ofEpochMilli(1)), false));
    assertThat(store.hasProgressingEvents(consumer, Instant.ofEpochMilli(keys))).isFalse();
    Sql.execute(
        db.url,
        "update actormesh_pending set attempts = 1 where entity_key = 'k9999' and consumer_id = "
            + consumer.id());
    assertThat(store.hasProgressingEvents(consumer, Instant.ofEpochMilli(9999))).isTrue();
    assertThat(store.hasProgressingEvents(consumer, Instant.ofEpochMilli(9998))).isFalse();
    assertThat(store.retryAll(consumer)).isEqualTo(keys);
    Sql.execute(db.url, "delete from actormesh_pending where consumer_id = " + consumer.id());
  }

  @Test
  void retentionOfALongHistoryKeepsTheLaterEvents() throws Exception {
    db.fill(source.persistenceId("a"), 1, 4500, 1);

    deleteUpTo("a", 4498);

    assertThat(storedEvents("a")).isEqualTo(3);
    assertThat(db.persist(source, "a", "new")).containsExactly("e", "e", "new");
  }

  @Test
  void retentionOfManySnapshotsKeepsTheLaterOnes() throws Exception {
    String id = source.persistenceId("a");
    for (long number : List.of(1L, 2500L, 9000L, 9001L)) {
      try (Connection connection = Sql.connect(db.url)) {
        String sql =
            "INSERT INTO snapshot (persistence_id, sequence_number, created, snapshot_ser_id,"
                + " snapshot_ser_manifest, snapshot_payload) VALUES (?, ?, 1, 20, '', ?)";
        Jdbc.update(connection, sql, id, number, new byte[1]);
      }
    }
    var snapshots =
        Persistence.get(db.kit.system())
            .snapshotStoreFor("jdbc-snapshot-store", ConfigFactory.empty());
    var probe = db.kit.<Object>createTestProbe();

    snapshots.tell(
        new DeleteSnapshots(id, SnapshotSelectionCriteria.create(9000, Long.MAX_VALUE)),
        Adapter.toClassic(probe.ref()));

    probe.expectMessageClass(DeleteSnapshotsSuccess.class, Duration.ofSeconds(30));
    assertThat(Sql.count(db.url, "snapshot where persistence_id = '" + id + "'")).isOne();
  }

  @Test
  void pagesOfLargeEventsEndAtASizeAndLoseNone() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.fill(source.persistenceId("a"), 1, 30, 100_000);

    assertThat(store.events(consumer, "a", EventPosition.START, 256)).hasSize(11);
    assertThat(db.database.read(source.persistenceId("a"), 1, 1000)).hasSize(3);
    assertThat(db.persist(source, "a", "new")).hasSize(31);
  }

  @Test
  void erasureDeletesDerivedRowsAndTheirPendingEvents() throws Exception {
    RegisteredConsumer view = view();
    db.persist(source, "a", "one", "two");
    deleteUpTo("a", 2);
    Sql.execute(db.url, "insert into " + source.service() + " values ('a'), ('b')");

    assertThat(db.erase(source.persistenceId("a"))).isEqualTo(3);
    assertThat(storedEvents("a")).isZero();
    assertThat(db.keys(view)).isEmpty();
    assertThat(Sql.count(db.url, source.service())).isEqualTo(1);
  }

  @Test
  void positionsFromBeforeAnErasureDoNotAffectTheReusedKey() throws Exception {
    RegisteredConsumer view = view();
    db.persist(source, "a", "old one", "old two");
    List<StoredEvent> old = db.pending(view, "a");
    var unused = db.erase(source.persistenceId("a"));
    db.persist(source, "a", "one", "two");

    store.acknowledge(view, acknowledgement(old));
    store.acknowledge(view, acknowledgement(old.subList(0, 1)));
    store.acknowledge(view, acknowledgement(old), (connection, keys) -> assertThat(keys).isEmpty());

    assertThat(store.events(view, "a", old.get(1).position(), 10))
        .extracting(event -> event.payload().get())
        .containsExactly("one", "two");
  }

  @Test
  void pendingEventThatIsMissingFromTheJournalIsReported() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one");
    Sql.execute(
        db.url,
        "update event_journal set persistence_id = 'lost' || persistence_id"
            + (" where persistence_id = '" + source.persistenceId("a") + "'"));

    assertThatThrownBy(() -> db.pending(consumer, "a"))
        .hasMessageContainingAll("Event 1", "missing from the journal");
    assertThat(store.skip(consumer, "a", 1)).isEqualTo(1);
  }
}
