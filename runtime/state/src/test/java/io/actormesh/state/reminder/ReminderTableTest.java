package io.actormesh.state.reminder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.reminder.MeshMarkers;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.sql.NodeSignals;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link ReminderTable} on H2 and PostgreSQL. */
@Tag("extended")
class ReminderTableTest {

  private static final String MEMORY = "jdbc:h2:mem:reminders;DB_CLOSE_DELAY=-1";

  private interface Check {
    void run(ReminderStore store) throws Exception;
  }

  private static void check(String database, Check check) throws Exception {
    if (database.equals("h2")) {
      check(MEMORY, "sa", check);
      return;
    }
    try (PostgresDatabase postgres = PostgresDatabase.create()) {
      check(postgres.url(), "shop", check);
    }
  }

  private static void check(String url, String user, Check check) throws Exception {
    StateSettings settings = new StateSettings(url, user, "", Path.of("unused"), 4, true);
    JdbcStateStore store = new JdbcStateStore();
    store.prepare(settings);
    try (ReminderStore reminders = store.reminders(settings)) {
      check.run(reminders);
    }
  }

  private static StoredReminder reminder(String key, String name, long due) {
    return new StoredReminder(
        "lease", key, name, due, 0, due, 0, "1/lease/due", ByteString.fromString("message"));
  }

  private static List<String> others(MeshMarkers markers, ReminderStore store, long now) {
    Map<String, List<String>> others = markers.update(store, Set.of("cart", "order"), now);
    assertThat(others.get("order")).isEqualTo(others.get("cart"));
    return others.getOrDefault("cart", List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void markersRevealASecondMeshButNotAMovedSender(String database) throws Exception {
    check(
        database,
        store -> {
          MeshMarkers first = new MeshMarkers("shop", "n1");
          MeshMarkers second = new MeshMarkers("shop", "n2");
          assertThat(others(first, store, 0)).isEmpty();
          for (int update = 0; update < 3; update++) {
            assertThat(others(second, store, 1)).isEmpty();
          }

          assertThat(others(first, store, 2)).isEmpty();
          assertThat(others(second, store, 2)).isEmpty();
          assertThat(others(first, store, 3)).containsExactly("shop");
          assertThat(others(second, store, 3)).containsExactly("shop");

          // A mesh with another name has stopped unless it renews its marker.
          MeshMarkers staging = new MeshMarkers("staging", "n3");
          assertThat(others(staging, store, 4)).isEmpty();
          assertThat(others(staging, store, 4)).isEmpty();
          assertThat(others(second, store, 5)).isEmpty();
          assertThat(others(staging, store, 6)).containsExactly("shop");
          assertThat(others(second, store, 7)).containsExactly("staging");
          assertThat(others(second, store, 100_000)).isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void dueRemindersAreReadInOrderAndUpdatedOnlyIfUnchanged(String database) throws Exception {
    check(
        database,
        store -> {
          StoredReminder first = reminder("a", "x", 10);
          StoredReminder second = reminder("b", "x", 20);
          List.of(reminder("c", "x", 31), second, reminder("a", "x", 5), first).forEach(store::put);

          assertThat(store.findDue("lease", 30, 9)).containsExactly(first, second);
          assertThat(store.findDue("lease", 30, 1)).hasSize(1);
          assertThat(store.findDue("other", 30, 9)).isEmpty();

          store.compareAndSet(first, first.rescheduled(10, 25, 1));
          store.compareAndSet(first, null);
          store.compareAndSet(second, null);
          assertThat(store.findDue("lease", 30, 9)).containsExactly(first.rescheduled(10, 25, 1));

          store.remove("lease", "a", "x");
          store.remove("lease", "a", "x");
          assertThat(store.findDue("lease", 30, 9)).isEmpty();
        });
  }

  @Test
  void unreachableDatabaseIsReportedWithReason() throws Exception {
    int closedPort = UnusedPorts.next();
    ReminderStore store =
        ReminderTable.of(
            "store",
            "jdbc:postgresql://127.0.0.1:" + closedPort + "/none",
            new StateSettings("", "nobody", "", Path.of("unused"), 1, true),
            new NodeSignals());
    assertThatThrownBy(() -> store.remove("lease", "a", "x"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("Failed to access the reminder table: ");
    store.close();
  }
}
