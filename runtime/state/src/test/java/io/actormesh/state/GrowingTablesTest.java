package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that statements still use indexes after the tables have grown. PostgreSQL caches the plan
 * of a prepared statement until the table is analyzed again.
 */
@Tag("extended")
class GrowingTablesTest {

  /**
   * The number of executions after which the plan is cached. The driver prepares a statement on its
   * fifth execution, and PostgreSQL caches the plan after five more.
   */
  private static final int RUNS_UNTIL_PLAN_IS_CACHED = 12;

  private static final Config LOCAL =
      ConfigFactory.parseString(
          "pekko.actor { provider = local, testkit.typed.system-shutdown-default = 60 s }");

  private static final int ROWS = 20_000;

  private static final List<String> TABLES =
      List.of("event_journal", "event_tag", "snapshot", "actormesh_reminder");

  private static final String GROW =
      """
      insert into event_journal (persistence_id, sequence_number, writer, event_ser_id,
          event_ser_manifest, event_payload)
        select 'other' || n, 1, 'w', 1, '', '' from generate_series(1, ROWS) n;
      insert into snapshot (persistence_id, sequence_number, created, snapshot_ser_id,
          snapshot_ser_manifest, snapshot_payload)
        select 'other' || n, 1, 1, 1, '', '' from generate_series(1, ROWS) n;
      insert into actormesh_reminder
        select 'lease', 'other' || n, 'x', 9, 0, 9, 0, '', '' from generate_series(1, ROWS) n
      """
          .replace("ROWS", Integer.toString(ROWS));

  private static final String FULL_SCAN_QUERY =
      """
      pg_stat_user_tables t join pg_stat_user_indexes i using (relid)
        where t.relname = '?' and seq_tup_read + idx_tup_read >= ROWS
      """
          .replace("ROWS", Integer.toString(ROWS));

  @Test
  void statementsPlannedOnEmptyTablesDoNotScanWholeTables() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      StateSettings settings =
          new StateSettings(database.url(), "shop", "", Path.of("unused"), 1, true);
      JdbcStateStore store = new JdbcStateStore();
      store.prepare(settings);
      for (String table : TABLES) {
        database.execute("alter table " + table + " set (autovacuum_enabled = off)");
        database.execute("vacuum analyze " + table);
      }

      ActorTestKit kit = ActorTestKit.create(LOCAL.withFallback(store.persistenceConfig(settings)));
      try (ReminderStore reminders = store.reminders(settings)) {
        for (int run = 0; run < RUNS_UNTIL_PLAN_IS_CACHED; run++) {
          runStatements(kit, reminders);
        }
        database.execute(GROW);
        runStatements(kit, reminders);
      } finally {
        kit.shutdownTestKit();
      }

      // PostgreSQL may not publish the scan statistics of a connection until the connection is
      // closed.
      await()
          .until(() -> database.count("pg_stat_activity where datname = current_database()") == 1);
      List<String> fullyScanned = new ArrayList<>();
      for (String table : TABLES) {
        if (database.count(FULL_SCAN_QUERY.replace("?", table)) > 0) {
          fullyScanned.add(table);
        }
      }
      assertThat(fullyScanned).isEmpty();
    }
  }

  private static void runStatements(ActorTestKit kit, ReminderStore reminders) throws Exception {
    CompletableFuture<List<Object>> stored = new CompletableFuture<>();
    kit.spawn(new Notes("used")).tell(new Notes.Add(List.of("#tagged"), stored));
    assertThat(stored.get(60, SECONDS)).isNotEmpty();
    StoredReminder due =
        new StoredReminder("lease", "used", "x", 1, 0, 1, 0, "", ByteString.fromString("due"));
    reminders.put(due);
    assertThat(reminders.findDue("lease", 2, 10)).containsExactly(due);
    reminders.compareAndSet(due, null);
  }
}
