package io.actormesh.state.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.UnmetRequirement;
import io.actormesh.test.database.PgBouncer;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that connections commit durably and use the URL's schema, with and without a pooler. */
@Tag("extended")
class PostgresSessionTest {

  private static final String RECORD =
      "INSERT INTO commits VALUES (current_setting('synchronous_commit'))";

  @TempDir private Path folder;
  private PostgresDatabase database;

  @BeforeEach
  void createDatabase() throws Exception {
    database = PostgresDatabase.create();
  }

  @AfterEach
  void dropDatabase() {
    if (database != null) {
      database.close();
    }
  }

  private static StateSettings settings(String url) {
    return new StateSettings(url, "shop", "", Path.of("unused"), 1, true);
  }

  private static Connection open(String url) throws SQLException {
    return Connections.open(url, settings(url));
  }

  private static Optional<String> refusal(String url) {
    return new JdbcStateStore().unmetRequirement(settings(url));
  }

  private void setDefault(String setting) throws SQLException {
    database.execute("ALTER DATABASE \"" + database.name() + "\" SET " + setting);
  }

  @ParameterizedTest
  @CsvSource({"off, on", "local, local", "remote_apply, remote_apply"})
  void everyKindOfWriteCommitsDurablyAndNoStrongerValueIsLowered(String server, String expected)
      throws Exception {
    database.execute("CREATE TABLE commits (setting text)");
    setDefault("synchronous_commit = " + server);
    setDefault("default_transaction_isolation = serializable");

    try (PgBouncer pooler = PgBouncer.start(database, folder, 1)) {
      for (String url : List.of(database.url(), pooler.url())) {
        try (Connection connection = open(url)) {
          assertThat(Jdbc.update(connection, RECORD)).isOne();
          Jdbc.inTransaction(connection, transaction -> Jdbc.update(transaction, RECORD));
          Jdbc.batch(connection, RECORD, List.<Object[]>of(new Object[0]));
          Jdbc.run(connection, "BEGIN ISOLATION LEVEL READ COMMITTED; " + RECORD + "; COMMIT");
        }
      }
    }

    assertThat(database.count("commits WHERE setting = '" + expected + "'")).isEqualTo(8);
  }

  @Test
  void missingSchemaIsNamedAlthoughALaterOneExists() throws Exception {
    database.execute("CREATE SCHEMA \"Shop\"");

    assertThat(refusal(database.url() + "?currentSchema=Shop,public").orElseThrow())
        .contains("schema \"shop\" does not exist", "CREATE SCHEMA \"shop\" AUTHORIZATION shop");
    assertThat(refusal(database.url() + "?options=-c%20search_path=sales").orElseThrow())
        .contains("schema \"sales\" does not exist");
    assertThat(refusal(database.url() + "?currentSchema=%22Shop%22")).isEmpty();
    assertThat(refusal(database.url() + "?currentSchema=%22$user%22,public")).isEmpty();
  }

  @Test
  void poolerThatDropsTheSchemaIsRefusedUntilTheSessionsHaveIt() throws Exception {
    database.execute("CREATE SCHEMA staging");
    try (PgBouncer pooler = startDroppingPooler()) {
      String url = pooler.url() + "?currentSchema=staging";

      assertThat(refusal(url).orElseThrow()).contains("ALTER ROLE shop SET search_path = staging");
      assertThatThrownBy(() -> open(url)).isInstanceOf(UnmetRequirement.class);
    }

    setDefault("search_path = staging, public");
    try (PgBouncer pooler = startDroppingPooler()) {
      String url = pooler.url() + "?currentSchema=staging";
      assertThat(refusal(url)).isEmpty();

      database.execute("CREATE TABLE public.event_journal ()");
      assertThat(refusal(url).orElseThrow()).contains("staging, public (expected: staging)");
    }
  }

  private PgBouncer startDroppingPooler() throws Exception {
    return PgBouncer.start(database, folder, 1, "shop", "ignore_startup_parameters = search_path");
  }

  @Test
  void poolerThatRejectsTheSchemaIsRefused() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(database, folder, 1)) {
      assertThat(refusal(pooler.url() + "?currentSchema=staging").orElseThrow())
          .contains("SET search_path = staging");
    }
  }
}
