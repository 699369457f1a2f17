package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.reminder.ReminderChanges;
import io.actormesh.state.row.FollowUp;
import io.actormesh.state.schema.ReminderLaneIndex;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the rows that PostgreSQL reads for an operation, at two sizes of the other data. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("full")
class PostgresGrowthTest {

  private static final List<Integer> SIZES = List.of(20_000, 200_000);
  private static final String READS =
      "select (select sum(seq_tup_read) from pg_stat_user_tables) + (select sum(idx_tup_read) from pg_stat_user_indexes)";

  private interface Operation {
    void run(ConsumerFixture db) throws Exception;
  }

  private PostgresServer server;

  @BeforeEach
  void start() throws Exception {
    server = PostgresServer.start();
    server.execute("alter system set autovacuum = off");
    server.execute("select pg_reload_conf()");
    new JdbcStateStore().prepare(settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private StateSettings settings() {
    return new StateSettings(server.url(), "shop", "", Path.of("unused"), 4, true);
  }

  private long reads() throws Exception {
    // A session publishes its statistics at the latest when it ends.
    await()
        .atMost(60, SECONDS)
        .until(() -> server.count("pg_stat_activity where backend_type = 'client backend'") == 1);
    try (Connection connection = Sql.connect(server.url())) {
      return Jdbc.query(connection, READS, row -> row.getLong(1)).get(0);
    }
  }

  private long readsOf(Operation operation) throws Exception {
    server.execute("vacuum analyze");
    long before = reads();
    run(operation);
    return reads() - before;
  }

  private void run(Operation operation) throws Exception {
    try (ConsumerFixture db = new ConsumerFixture(server.url())) {
      operation.run(db);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void registrationAndKeyListReadOnlyTheirService(boolean earlierRelease) throws Exception {
    EventSource small = new EventSource("small", "small|", 8);
    if (earlierRelease) {
      server.execute(
          "alter table event_journal alter persistence_id type varchar(255) collate \"default\"");
      for (String statement : PrintTables.script("postgresql", "indexes").lines().toList()) {
        server.execute(statement);
      }
    }
    run(db -> db.persist(small, "a", "one", "two", "three"));
    for (int size : SIZES) {
      run(
          db -> {
            db.fill("large|" + size, 1, size, 1);
            db.fill("vast|" + size, 1, size, 1);
          });

      long reads =
          readsOf(
              db -> {
                RegisteredConsumer consumer = db.register("view" + size, small, true);
                assertThat(db.payloads(consumer, "a")).hasSize(3);
                assertThat(db.database.persistenceIds("small|", "small|", 100))
                    .containsExactly("small|a");
                assertThat(db.database.persistenceIds("large|", "large|", 100))
                    .contains("large|" + size);
              });
      assertThat(reads).isBetween(3L, 200L);
    }
  }

  @Test
  void registrationWorksWithoutTheOptionalIndex() throws Exception {
    server.execute(
        "alter table event_journal alter persistence_id type varchar(255) collate \"default\"");
    EventSource small = new EventSource("small", "small|", 8);
    run(
        db -> {
          db.fill("large|a", 1, 3000, 1);
          db.persist(small, "a", "one");

          assertThat(db.keys(db.register("view", small, true))).containsExactly("a");
          assertThat(db.database.persistenceIds("small|", "small|", 100))
              .containsExactly("small|a");
        });
  }

  @Test
  void stepOfAnErasureAndPageOfEventsReadAFixedNumberOfRows() throws Exception {
    for (int size : SIZES) {
      String id = "large|" + size;
      run(db -> db.fill(id, 1, size, 1));

      assertThat(readsOf(db -> assertThat(db.database.read(id, 5000, 100)).hasSize(100)))
          .isBetween(100L, 200L);
      long reads =
          readsOf(
              db ->
                  assertThat(db.database.erase(ConsumerFixture.erasure(id), Duration.ZERO).rows())
                      .isEqualTo(RowRange.STEP));
      assertThat(reads).isBetween(2000L, 5000L);
    }
  }

  @Test
  void remindersOfOneKeyAreFoundByThePrimaryKeyWithoutStatistics() throws Exception {
    server.execute(
        "insert into actormesh_reminder select 'lease', 'k' || n, 'due', n, 0, n, 0, 't', 'm' from generate_series(1, 1000) n");
    long before = reads();

    try (ReminderStore reminders = new JdbcStateStore().reminders(settings())) {
      assertThat(reminders.remove("lease", "k1", "due")).isTrue();
      reminders.compareAndSet(reminders.list("lease", "k2", 10).get(0), null);
    }
    server.execute("set enable_seqscan = off; " + removalOf("k3"));

    assertThat(reads() - before).isLessThan(50);
    assertThat(server.count("actormesh_reminder where service = 'lease'")).isEqualTo(997);
  }

  @Test
  void batchOfRemindersWithEqualTimesIsChangedByThePrimaryKey() throws Exception {
    server.execute(
        "insert into actormesh_reminder select 'lease', 'k' || n, 'due', 5, 0, 5, 0, 't', 'm' from generate_series(1, 1000) n");
    List<ReminderChanges.Change> changes = new ArrayList<>();
    for (int i = 1; i <= 9; i++) {
      // The last reminder has changed since it was read.
      var read =
          new StoredReminder(
              "lease", "k" + i, "due", i < 9 ? 5 : 4, 0, 5, 0, "t", ByteString.emptyByteString());
      changes.add(new ReminderChanges.Change(read, i <= 3 ? read.rescheduled(6, 7, 1) : null));
    }
    long before = reads();

    try (Connection connection = Sql.connect(server.url())) {
      Jdbc.execute(connection, PostgresSession.INIT_SQL);
      new ReminderChanges(Database.POSTGRESQL).apply(connection, changes);
    }

    assertThat(reads() - before).isLessThan(50);
    assertThat(server.count("actormesh_reminder where service = 'lease'")).isEqualTo(995);
    assertThat(server.count("actormesh_reminder where due = 6 and next_try = 7 and failures = 1"))
        .isEqualTo(3);
  }

  /** At about 200 rows, only the primary key has a second level, which raises its cost. */
  @Test
  void remindersOfOneKeyAreRemovedByThePrimaryKeyAtEverySizeOfASmallTable() throws Exception {
    for (int step = 0; step < 10; step++) {
      server.execute(
          "insert into actormesh_reminder select 'lease', lpad(n::text, 20), 'due"
              + step
              + "', n, 0, n, 0, 't', 'm' from generate_series(1, 40) n");
      try (Connection connection = Sql.connect(server.url())) {
        Jdbc.execute(connection, PostgresSession.INIT_SQL);

        assertThat(Jdbc.query(connection, "explain " + removalOf("k"), row -> row.getString(1)))
            .anyMatch(line -> line.contains("actormesh_reminder_pkey"));
      }
    }
  }

  private static String removalOf(String key) {
    String removal = FollowUp.REMOVE.postgresql();
    for (String value : List.of("lease", key, "%")) {
      removal = removal.replaceFirst("\\[varchar]", "ARRAY['" + value + "']");
    }
    return removal;
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 30_000})
  void remindersWithEqualTimesAreReadInPagesWithoutStatistics(int size) throws Exception {
    server.execute(
        "insert into actormesh_reminder select 'lease', 'k' || n, 'due', 5, 0, 5, 0, 't', 'm'"
            + (" from generate_series(1, " + size + ") n"));
    long before = reads();

    try (ReminderStore reminders = new JdbcStateStore().reminders(settings())) {
      assertThat(reminders.remove("lease", "k1", "due")).isTrue();
      assertThat(reminders.exchange(reminders.list("lease", "k2", 10), 10)).hasSize(1);
      assertThat(reminders.findDue("lease", 5, 120)).hasSize(120);
    }

    assertThat(reads() - before).isLessThan(200);
  }

  @Test
  void lanesOfRemindersTakeTurnsWithoutReadingTheirBacklogs() throws Exception {
    server.execute(ReminderLaneIndex.create(Database.POSTGRESQL));
    server.execute(
        "insert into actormesh_reminder select 'lease', 'k' || n, 'due', n, 0, n, 0, '3/lease/'"
            + " || case when n % 1000 = 0 then 'small' || n else 'large' || n % 2 end || ';t', 'm'"
            + " from generate_series(1, 30000) n");
    long before = reads();

    try (ReminderStore reminders = new JdbcStateStore().reminders(settings())) {
      var first = reminders.findDueInLanes("lease", "", 20_000, 40);
      var rest = reminders.findDueInLanes("lease", first.next(), 20_000, 40);

      assertThat(first.due()).hasSize(40).filteredOn(it -> it.type().contains("large")).hasSize(32);
      assertThat(rest.due()).hasSize(12).doesNotContainAnyElementsOf(first.due());
      assertThat(rest.next()).isEmpty();
      assertThat(reminders.findDueInLanes("leas", "", 20_000, 40).due()).isEmpty();
    }

    assertThat(reads() - before).isLessThan(1000);
  }

  @Test
  void pollAndListOfRemindersReadAPageOfTheIndex() throws Exception {
    for (int size : SIZES) {
      server.execute(
          String.format(
              Locale.ROOT,
              "insert into actormesh_reminder select 'lease', 'k' || n, 'r%1$d', n, 0, n, 0, 't', 'm' from generate_series(1, %1$d) n",
              size));

      long poll =
          readsOf(
              db -> {
                try (ReminderStore reminders = new JdbcStateStore().reminders(settings())) {
                  assertThat(reminders.findDue("lease", size, 120)).hasSize(120);
                }
              });
      long list =
          readsOf(
              db -> {
                try (ReminderStore reminders = new JdbcStateStore().reminders(settings())) {
                  assertThat(reminders.list("lease", "", 10)).hasSize(10);
                }
              });
      assertThat(poll).isBetween(120L, 200L);
      assertThat(list).isBetween(10L, 10_100L);
    }
  }
}
