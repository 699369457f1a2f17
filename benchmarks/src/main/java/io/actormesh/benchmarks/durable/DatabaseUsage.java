package io.actormesh.benchmarks.durable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * The statements and connections of all clients of the benchmark's PostgreSQL server.
 *
 * @param statementsPerSecond includes BEGIN, COMMIT, SET and the empty queries of pools
 * @param connections the number of open connections at the end of the measurement
 */
public record DatabaseUsage(double statementsPerSecond, long connections) {

  /** The server's log is used, because {@code pg_stat_statements} omits empty queries. */
  private static final String STATEMENTS =
      """
      SELECT count(*) FROM regexp_matches(pg_read_file('../server.log', %d, 1000000000),
        'LOG:  (statement|execute [^:]*): ', 'g')
      """;

  private static final String CONNECTIONS =
      "SELECT count(*) FROM pg_stat_activity"
          + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()";

  /** Observes the server for the given time. It logs statements only during this call. */
  public static DatabaseUsage measure(EventStore database, Duration duration)
      throws SQLException, InterruptedException {
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      statement.execute("SET log_statement = none");
      statement.execute("ALTER SYSTEM SET log_statement = 'all'");
      try {
        statement.execute("SELECT pg_reload_conf()");
        // The signal reaches the other sessions asynchronously.
        Thread.sleep(200);
        long offset = number(statement, "SELECT size FROM pg_stat_file('../server.log')");
        long start = System.nanoTime();
        Thread.sleep(duration.toMillis());
        double seconds = (System.nanoTime() - start) / 1e9;
        return new DatabaseUsage(
            number(statement, STATEMENTS.formatted(offset)) / seconds,
            number(statement, CONNECTIONS));
      } finally {
        statement.execute("ALTER SYSTEM RESET log_statement");
        statement.execute("SELECT pg_reload_conf()");
      }
    }
  }

  private static long number(Statement statement, String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }
}
