package io.actormesh.benchmarks.durable;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.JdbcStateStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The PostgreSQL server that {@code benchmarks/with-postgresql} has started. */
public final class EventStore {

  private static final String INSERT_ONE_EVENT =
      """
      \\set key random(1, %d)
      \\set number random(1, 9000000000000000000)
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
          adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        VALUES ('account|' || :key, :number, 'b3a1c0de-0000-4000-8000-000000000000', 0,
          '', 1, '1/accounts/deposited', '\\xbf6563656e747301ff');
      """;
  private static final Pattern TPS = Pattern.compile("tps = ([0-9.]+)");

  private final String url;

  /**
   * Creates a store for the server identified by the environment variables {@code PGPORT} and
   * {@code PGUSER}.
   */
  public EventStore() {
    url =
        "jdbc:postgresql://127.0.0.1:%s/postgres?user=%s"
            .formatted(System.getenv("PGPORT"), System.getenv("PGUSER"));
  }

  public String url() {
    return url;
  }

  /** Recreates the tables and forces a checkpoint to flush the previous contender's writes. */
  public void reset() throws SQLException {
    execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    execute("CHECKPOINT");
    new JdbcStateStore().prepare(new StateSettings(url, "", "", Path.of("unused"), 1, true));
  }

  public void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  public long countEvents() throws SQLException {
    return countRows("event_journal WHERE NOT deleted");
  }

  /** Returns the number of rows in a table. */
  public long countRows(String table) throws SQLException {
    return number("SELECT count(*) FROM " + table);
  }

  /** Returns the ID of the process whose children are the server's backends. */
  public long serverPid() throws SQLException {
    return number("SELECT split_part(pg_read_file('postmaster.pid'), chr(10), 1)::bigint");
  }

  private long number(String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  /** Returns how many rows per second pgbench inserts into the journal, one per transaction. */
  double pgbench(int clients, int keys, int seconds) throws IOException, InterruptedException {
    Path script = Files.createTempFile("insert", ".sql");
    try {
      Files.writeString(script, INSERT_ONE_EVENT.formatted(keys));
      Process process =
          new ProcessBuilder(
                  "pgbench", "-n", "-Mprepared", "-c" + clients, "-T" + seconds, "-f" + script)
              .redirectErrorStream(true)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher tps = TPS.matcher(output);
      if (process.waitFor() != 0 || !tps.find()) {
        throw new IOException("pgbench failed: " + output);
      }
      return Double.parseDouble(tps.group(1));
    } finally {
      Files.delete(script);
    }
  }
}
