package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.view.View;
import io.actormesh.state.connection.Connections;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PgBouncer;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Tests that PostgreSQL releases the locks of a node that has stopped sending. */
@Tag("full")
@Execution(CONCURRENT)
class PostgresLostNodeTest {

  private static final String IDLE_TIMEOUT = "idle_in_transaction_session_timeout";

  record Label(String text) {}

  @Test
  void serverEndsAbandonedTransactions() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      assertTransactionsEnd(database.url());
    }
  }

  @Test
  void serverEndsAbandonedTransactionsBehindPgBouncer(@TempDir Path folder) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        PgBouncer pooler = PgBouncer.start(database, folder, 5)) {
      assertTransactionsEnd(pooler.url());
    }
  }

  /** Abandons a table creation on an unpooled connection, and a view's write on a pooled one. */
  private static void assertTransactionsEnd(String url) throws Exception {
    try (ConsumerFixture db = new ConsumerFixture(url);
        Connection creation = open(url)) {
      EventSource source = ConsumerFixture.newSource();
      RegisteredConsumer consumer = db.register("view", source, true);
      db.persist(source, "ann", "a");
      List<Acknowledgement> all = ConsumerFixture.acknowledgement(db.pending(consumer, "ann"));
      creation.setAutoCommit(false);
      Jdbc.execute(creation, Tables.POSTGRESQL_LOCK);

      assertThatThrownBy(
              () -> db.store().acknowledge(consumer, all, (transaction, keys) -> awaitNoLocks(url)))
          .isInstanceOf(StoreUnavailableException.class);

      db.store()
          .acknowledge(
              consumer, all, (transaction, keys) -> assertThat(keys).containsExactly("ann"));
      assertThat(db.keys(consumer)).isEmpty();
    }
  }

  private static void awaitNoLocks(String url) {
    String locks =
        "pg_locks join pg_stat_activity using (pid) where datname = current_database()"
            + " and (locktype = 'advisory' or mode = 'RowExclusiveLock')";
    await().atMost(30, SECONDS).until(() -> Sql.count(url, locks) == 0);
  }

  @Test
  void limitsOnlyShortenTheTimeoutsOfTheDatabase() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      set(database, "statement_timeout = '7s'");
      set(database, "tcp_keepalives_count = 2");
      set(database, IDLE_TIMEOUT + " = '1d'");
      try (Connection connection = open(database.url())) {
        Jdbc.execute(connection, PostgresSession.INIT_SQL);

        assertThat(show(connection, "statement_timeout")).isEqualTo("7s");
        assertThat(show(connection, "tcp_keepalives_count")).isEqualTo("2");
        assertThat(show(connection, IDLE_TIMEOUT)).isEqualTo("5s");
        assertThat(show(connection, "tcp_user_timeout")).isEqualTo("10000");
        assertThat(show(connection, "tcp_keepalives_idle")).isEqualTo("5");
        assertThat(show(connection, "tcp_keepalives_interval")).isEqualTo("2");
      }
    }
  }

  @Test
  void limitsDoNotAffectOtherClientsOfPgBouncer(@TempDir Path folder) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      set(database, "statement_timeout = '7s'");
      try (PgBouncer pooler = PgBouncer.start(database, folder, 1);
          Connection node = open(pooler.url());
          Connection other = Sql.connect(pooler.url())) {
        List<String> inTransaction =
            Jdbc.inTransaction(
                node, it -> List.of(show(it, IDLE_TIMEOUT), show(it, "statement_timeout")));

        assertThat(inTransaction).containsExactly("5s", "7s");
        assertThat(Jdbc.strings(other, "SELECT name FROM pg_settings WHERE source = 'session'"))
            .isSubsetOf("application_name", "client_encoding", "DateStyle", "TimeZone");
      }
    }
  }

  @Test
  void lockThatBlocksAViewIsReportedWhileASlowFoldSucceeds() throws Exception {
    Semaphore slowFold = new Semaphore(0);
    View<Label> view =
        View.of("labels", 1, Item.CONTRACT, Label.class)
            .fold(
                Item.Put.class,
                (row, event) -> {
                  if (event.key().equals("slow")) {
                    slowFold.acquireUninterruptibly();
                    slowFold.release();
                  }
                  return Optional.of(new Label(String.valueOf(event.value().group())));
                });
    try (PostgresDatabase database = PostgresDatabase.create();
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(1)
                .config(database.settings())
                .each((node, index) -> Item.host(node).view(view))
                .start();
        Connection holder = Sql.connect(database.url())) {
      Item.persist(mesh, "ann", Item.put("old"));
      assertThat(Item.current(mesh.view(view), "ann")).contains(new Label("old"));
      holder.setAutoCommit(false);
      Jdbc.execute(holder, "SELECT 1 FROM actormesh_view_labels_v1 FOR UPDATE");
      String pid = Jdbc.strings(holder, "SELECT pg_backend_pid()").get(0);
      Item.persist(mesh, "slow", Item.put("late"));
      Item.persist(mesh, "ann", Item.put("new"));

      try {
        database.execute(
            ViewAdmin.awaitFix(mesh, "actormesh_view_labels_v1", "backend(" + pid + ")"));
      } finally {
        slowFold.release();
      }

      assertThat(Item.current(mesh.view(view), "ann")).contains(new Label("new"));
      assertThat(Item.current(mesh.view(view), "slow")).contains(new Label("late"));
    }
  }

  private static void set(PostgresDatabase database, String setting) throws SQLException {
    database.execute("ALTER DATABASE " + database.name() + " SET " + setting);
  }

  private static Connection open(String url) throws SQLException {
    return Connections.open(url, new StateSettings(url, "shop", "", Path.of("unused"), 1, true));
  }

  private static String show(Connection connection, String setting) throws SQLException {
    return Jdbc.strings(connection, "SHOW " + setting).get(0);
  }
}
