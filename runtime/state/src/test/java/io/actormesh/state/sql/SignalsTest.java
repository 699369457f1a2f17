package io.actormesh.state.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.MeshProtection;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.membership.JdbcAnnouncements;
import io.actormesh.state.reminder.ReminderTable;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that signals neither stop announcements nor hide reminders and changes of tables. */
@Tag("extended")
class SignalsTest {

  private static final NodeId NODE = new NodeId("host:1", 1);

  private final NodeSignals signals = new NodeSignals();

  @Test
  void announcementContinuesWithoutSignalsWhileTheReminderTableIsLocked() throws Exception {
    Announcement own =
        new Announcement(
            NODE,
            "shop",
            Announcement.Stage.RUNNING,
            true,
            Set.of("lease"),
            1,
            MeshProtection.NONE);
    try (PostgresDatabase database = PostgresDatabase.create();
        ReminderTable reminders = reminders(database);
        ArbiterStore arbiter = new JdbcStateStore().arbiter(settings(database), "shop");
        JdbcAnnouncements announcements =
            new JdbcAnnouncements(
                database.url(), settings(database), new HistoryGate(), signals.announcement());
        Connection maintenance = Sql.connect(database.url())) {
      ArbiterRow row = new ArbiterRow(NODE, ArbiterRow.State.UP, 1, 6_000, 120_000);
      var unused =
          arbiter.exchange(new ArbiterRequest(row, 0, Set.of(), Map.of(), List.of(), null));
      assertThat(announcements.exchange(own, false).written()).isTrue();
      assertThat(reminders.earliestAttempt("lease")).isEmpty();

      maintenance.setAutoCommit(false);
      Sql.execute(maintenance, "LOCK TABLE actormesh_reminder");

      for (int renewal = 0; renewal < 5; renewal++) {
        assertThat(announcements.exchange(own, false).written()).isTrue();
      }
    }
  }

  @Test
  void reminderIsFoundAlthoughTheAnnouncementReadsAnotherDatabase() throws Exception {
    try (PostgresDatabase former = PostgresDatabase.create();
        PostgresDatabase current = PostgresDatabase.create();
        ReminderTable reminders = reminders(current)) {
      new JdbcStateStore().prepare(settings(former));
      reminders.put(
          new StoredReminder(
              "lease", "ann", "expire", 7, 0, 7, 0, "1/lease/due", ByteString.fromString("x")));

      await()
          .untilAsserted(
              () -> {
                evaluate(signals.check(), current);
                evaluate(signals.announcement(), former);
                assertThat(reminders.earliestAttempt("lease")).isEqualTo(OptionalLong.of(7));
              });
    }
  }

  @Test
  void versionFollowsATableOnAServerWithoutMd5() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Connection connection = Sql.connect(database.url())) {
      // The catalog belongs to this database, so other tests keep the function.
      Sql.execute(connection, "ALTER FUNCTION pg_catalog.md5(text) RENAME TO disabled_md5");
      Sql.execute(connection, "CREATE TABLE item (id text PRIMARY KEY)");
      String empty = version(database);
      assertThat(version(database)).isEqualTo(empty);

      Sql.execute(connection, "INSERT INTO item VALUES ('Süd \\ \"')");

      assertThat(version(database)).isNotEqualTo(empty);
    }
  }

  /** Evaluates the table's accessibility and then its version. */
  private String version(PostgresDatabase database) throws SQLException {
    for (int statement = 0; statement < 2; statement++) {
      var unused = signals.check().version("item", "id");
      evaluate(signals.check(), database);
    }
    return signals.check().version("item", "id").orElseThrow();
  }

  private static void evaluate(Signals signals, PostgresDatabase database) throws SQLException {
    Signals.Batch batch = signals.batch();
    try (Connection connection = Sql.connect(database.url())) {
      var unused =
          Sql.query(
              connection,
              "SELECT 1" + batch.columns("signal_"),
              row -> {
                batch.complete(row, "signal_");
                return true;
              });
    }
  }

  private ReminderTable reminders(PostgresDatabase database) {
    new JdbcStateStore().prepare(settings(database));
    return ReminderTable.of("unverified", database.url(), settings(database), signals);
  }

  private static StateSettings settings(PostgresDatabase database) {
    return new StateSettings(database.url(), "shop", "", Path.of("unused"), 1, true);
  }
}
