package io.actormesh.benchmarks.breadth;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The peers' database access: prepared statements in autocommit mode, on a pool of threads. */
final class PlainSql implements AutoCloseable {

  private static final int CONNECTIONS = 8;

  /** A result row, which consists of a number and optionally a payload. */
  static final class Row {
    final long number;
    final byte[] payload;

    private Row(ResultSet row, boolean hasPayload) throws SQLException {
      number = row.getLong(1);
      payload = hasPayload ? row.getBytes(2) : new byte[0];
    }
  }

  private final HikariDataSource pool = new HikariDataSource();
  private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);

  PlainSql(String url) {
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(CONNECTIONS);
  }

  /** Runs one statement, and returns its rows, if any. */
  CompletableFuture<List<Row>> run(String sql, Object... parameters) {
    return CompletableFuture.supplyAsync(() -> execute(sql, parameters), threads);
  }

  private List<Row> execute(String sql, Object[] parameters) {
    try (Connection connection = pool.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<Row> rows = new ArrayList<>();
      if (statement.execute()) {
        ResultSet result = statement.getResultSet();
        boolean hasPayload = result.getMetaData().getColumnCount() > 1;
        while (result.next()) {
          rows.add(new Row(result, hasPayload));
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  @Override
  public void close() {
    threads.shutdown();
    pool.close();
  }
}
