package io.actormesh.state.journal;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.Notes;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.journal.BatchingJournal.Insert;
import io.actormesh.state.journal.JournalTable.Recovery;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the Actormesh journal with the journal of the JDBC plugin, using the same tables in a
 * real PostgreSQL.
 */
@Tag("extended")
class PostgresJournalTest {

  private static final int PAGE_SIZE = 10;

  /** A string with characters that have a special meaning in PostgreSQL arrays and statements. */
  private static final String SPECIAL_CHARACTERS = "a'b\"c\\d,{e} NULL; ü€😀";

  private static PostgresDatabase database;
  private static ActorTestKit meshKit;
  private static ActorTestKit pluginKit;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    new JdbcStateStore().prepare(settings());
    meshKit = kit("");
    pluginKit = kit("class = " + JdbcAsyncWriteJournal.class.getName());
  }

  @AfterAll
  static void tearDown() {
    if (pluginKit != null) {
      pluginKit.shutdownTestKit();
    }
    if (meshKit != null) {
      meshKit.shutdownTestKit();
    }
    if (database != null) {
      database.close();
    }
  }

  private static StateSettings settings() {
    return new StateSettings(database.url(), "shop", "", Path.of("unused"), 4, true);
  }

  private static ActorTestKit kit(String journal) {
    Config config =
        ConfigFactory.parseString(
            """
            pekko.actor.provider = local
            pekko.actor.testkit.typed.system-shutdown-default = 60 s
            jdbc-journal { replayBatchSize = %d, circuit-breaker.call-timeout = 60 s, %s }
            """
                .formatted(PAGE_SIZE, journal));
    return ActorTestKit.create(
        config.withFallback(new JdbcStateStore().persistenceConfig(settings())));
  }

  /** Persists the given events and returns all events of the actor. */
  private static List<Object> add(ActorRef<Notes.Add> actor, Object... events) throws Exception {
    CompletableFuture<List<Object>> all = new CompletableFuture<>();
    actor.tell(new Notes.Add(List.of(events), all));
    return all.get(60, SECONDS);
  }

  private static ActorRef<Notes.Add> notes(ActorTestKit kit, String id) {
    return kit.spawn(new Notes(id));
  }

  @Test
  void eachJournalRecoversWhatTheOtherHasStored() throws Exception {
    add(notes(meshKit, SPECIAL_CHARACTERS), "one", SPECIAL_CHARACTERS);
    add(notes(pluginKit, SPECIAL_CHARACTERS), "", 4L);
    add(notes(meshKit, SPECIAL_CHARACTERS), "five");

    assertThat(add(notes(meshKit, SPECIAL_CHARACTERS)))
        .containsExactly("one", SPECIAL_CHARACTERS, "", 4L, "five");
    assertThat(add(notes(pluginKit, SPECIAL_CHARACTERS)))
        .containsExactly("one", SPECIAL_CHARACTERS, "", 4L, "five");
  }

  @Tag("full")
  @Test
  void rowsAndTagsMatchPluginFormat() throws Exception {
    add(notes(meshKit, "same-own"), "plain", "#a", "#" + SPECIAL_CHARACTERS);
    add(notes(pluginKit, "same-plugin"), "plain", "#a", "#" + SPECIAL_CHARACTERS);

    String rows =
        """
        select sequence_number, deleted, adapter_manifest, event_ser_id, event_ser_manifest,
            event_payload, meta_ser_id, meta_ser_manifest, meta_payload, tag, write_timestamp > 0
          from event_journal left join event_tag on event_id = ordering
          where persistence_id = 'same-%s'
        """;
    String meshRows = rows.formatted("own");
    String pluginRows = rows.formatted("plugin");
    assertThat(database.count("(" + meshRows + ") o")).isEqualTo(5);
    assertThat(database.count("(" + meshRows + " union " + pluginRows + ") u")).isEqualTo(5);
  }

  @Test
  void multiPageHistoriesAreRecoveredCompletelyAndInOrder() throws Exception {
    for (int length :
        List.of(PAGE_SIZE - 1, PAGE_SIZE, PAGE_SIZE + 1, 3 * PAGE_SIZE, 500 * PAGE_SIZE + 1)) {
      Object[] events = IntStream.range(0, length).boxed().toArray();
      add(notes(meshKit, "long-" + length), events);

      assertThat(add(notes(meshKit, "long-" + length))).isEqualTo(List.of(events));
    }
  }

  @Tag("full")
  @Test
  void concurrentRecoveriesReceiveTheirOwnEvents() throws Exception {
    List<List<Object>> histories = new ArrayList<>();
    for (int actor = 0; actor < 60; actor++) {
      String prefix = actor + ":";
      histories.add(
          IntStream.range(0, actor % (2 * PAGE_SIZE)).<Object>mapToObj(i -> prefix + i).toList());
      add(notes(meshKit, "together-" + actor), histories.get(actor).toArray());
    }

    List<CompletableFuture<List<Object>>> recovered = new ArrayList<>();
    for (int actor = 0; actor < histories.size(); actor++) {
      recovered.add(new CompletableFuture<>());
      notes(meshKit, "together-" + actor).tell(new Notes.Add(List.of(), recovered.get(actor)));
    }

    for (int actor = 0; actor < histories.size(); actor++) {
      assertThat(recovered.get(actor).get(60, SECONDS)).isEqualTo(histories.get(actor));
    }
  }

  @Test
  void oneQueryReturnsAPageForEachRecoveryInOrder() throws Exception {
    add(notes(meshKit, "pages-long"), 1, 2, 3, 4, 5);
    add(notes(meshKit, "pages-short"), 1, 2);
    JournalTable table =
        new JournalTable(
            JournalSql.of(meshKit.system().settings().config().getConfig("jdbc-journal.tables")),
            violation -> SqlErrors.sequenceConflict());
    List<Recovery> recoveries =
        List.of(
            new Recovery("pages-long", 2),
            new Recovery("pages-unknown", 1),
            new Recovery("pages-short", 3),
            new Recovery("pages-long", 5));

    try (Connection connection = DriverManager.getConnection(database.url(), "shop", "")) {
      assertThat(table.firstPages(connection, recoveries, 3))
          .map(
              page ->
                  page.highest()
                      + " "
                      + page.rows().stream().map(JournalRow::sequenceNumber).toList())
          .containsExactly("5 [2, 3, 4]", "0 []", "2 []", "5 [5]");
    }
  }

  @Tag("full")
  @Test
  void largeAtomicWriteLooksUpTheHighestSequenceNumberOnce() throws Exception {
    JournalTable table =
        new JournalTable(
            JournalSql.of(meshKit.system().settings().config().getConfig("jdbc-journal.tables")),
            violation -> SqlErrors.sequenceConflict());
    Value event = new Value(1, "", new byte[1]);
    List<Insert> events =
        IntStream.rangeClosed(1, 1000)
            .mapToObj(n -> new JournalRow("large", n, "writer", 0, "", event, null, List.of()))
            .map(row -> new Insert(row, 0))
            .toList();

    try (Connection connection = DriverManager.getConnection(database.url(), "shop", "")) {
      Jdbc.execute(connection, PostgresSession.INIT_SQL);
      connection.setAutoCommit(false);
      table.insert(connection, events);

      String scans = "select idx_scan from pg_stat_xact_user_tables where relname = ?";
      // The planner may also probe an index.
      assertThat(Jdbc.first(connection, scans, row -> row.getLong(1), "event_journal"))
          .hasValueSatisfying(count -> assertThat(count).isBetween(1L, 5L));
    }
  }

  @Test
  void staleWriterIsRejectedEvenIfMissedEventsWereDeleted() throws Exception {
    ActorRef<Notes.Add> stale = notes(meshKit, "deleted");
    add(stale, "one");
    add(notes(meshKit, "deleted"), "two", "three", "four");
    // Simulate the rows that the plugin leaves when an actor deletes its events after a snapshot.
    database.execute(
        """
        delete from event_journal where persistence_id = 'deleted' and sequence_number < 4;
        update event_journal set deleted = true where persistence_id = 'deleted'
        """);

    assertThatThrownBy(() -> add(stale, "lost")).hasMessageContaining("actor stopped");

    assertThat(add(notes(meshKit, "deleted"), "five")).containsExactly("five");
    assertThat(database.count("event_journal where persistence_id = 'deleted'")).isEqualTo(2);
  }

  @Tag("full")
  @Test
  void writeThatTimesOutOnLockIsNotStoredLater() throws Exception {
    ActorRef<Notes.Add> actor = notes(meshKit, "locked");
    add(actor, "one");
    try (Connection other = DriverManager.getConnection(database.url(), "shop", "");
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("lock table event_journal in exclusive mode");

      assertThatThrownBy(() -> add(actor, "late")).hasMessageContaining("actor stopped");

      await().until(() -> database.blockedSessions() == 0);
    }
    assertThat(add(notes(meshKit, "locked"), "two")).containsExactly("one", "two");
  }

  @Test
  void atomicWriteStoresNothingIfAnEventCannotBeSerialized() throws Exception {
    assertThatThrownBy(() -> add(notes(meshKit, "rejected"), "fine", new Object()))
        .hasMessageContaining("actor stopped");

    assertThat(add(notes(meshKit, "rejected"), "next")).containsExactly("next");
  }

  @Tag("full")
  @Test
  void metadataAndAdapterManifestsArePreserved() throws Exception {
    Serialization serialization = SerializationExtension.get(meshKit.system());
    Value event = Value.of("event", serialization);
    JournalTable table =
        new JournalTable(
            JournalSql.of(meshKit.system().settings().config().getConfig("jdbc-journal.tables")),
            violation -> SqlErrors.sequenceConflict());
    try (Connection connection = DriverManager.getConnection(database.url(), "shop", "")) {
      table.insert(
          connection,
          List.of(
              new BatchingJournal.Insert(
                  new JournalRow(
                      "meta", 1, "w", 7, "v2", event, Value.of(9L, serialization), List.of()),
                  0),
              new BatchingJournal.Insert(
                  new JournalRow("meta", 2, "w", 8, "", event, null, List.of()), 0)));

      assertThat(
              table
                  .firstPages(connection, List.of(new Recovery("meta", 1)), PAGE_SIZE)
                  .get(0)
                  .rows())
          .map(row -> row.read(serialization))
          .map(read -> read.manifest() + " " + read.timestamp() + " " + read.metadata())
          .containsExactly("v2 7 Some(9)", " 8 None");
    }
  }

  @Tag("full")
  @Test
  void usesTableAndColumnNamesFromPluginConfig() throws Exception {
    database.execute(
        """
        create schema other;
        create table other."Events" (like event_journal including all);
        alter table other."Events" rename column writer to "user"
        """);
    ActorTestKit renamed =
        kit(
            "tables.event_journal { schemaName = other, tableName = Events, columnNames.writer ="
                + " user }");
    try {
      add(notes(renamed, "renamed"), "one");

      assertThat(add(notes(renamed, "renamed"), "two")).containsExactly("one", "two");
      assertThat(database.count("other.\"Events\"")).isEqualTo(2);
    } finally {
      renamed.shutdownTestKit();
    }
  }
}
