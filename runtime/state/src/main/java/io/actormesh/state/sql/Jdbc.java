package io.actormesh.state.sql;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Utility methods that run a statement with positional parameters. */
public final class Jdbc {

  /** A function that converts the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private Jdbc() {}

  /** Runs a statement and returns the number of changed rows. */
  @CanIgnoreReturnValue
  public static int update(Connection connection, String sql, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      return statement.executeUpdate();
    }
  }

  /** Runs one or more statements in one round trip, and ignores their results. */
  public static void run(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      statement.execute();
    }
  }

  /** Runs a statement that has no parameters, and ignores its result. */
  public static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Runs a statement once for each array of parameters, and returns the numbers of changed rows.
   */
  @CanIgnoreReturnValue
  public static int[] batch(Connection connection, String sql, List<Object[]> parameters)
      throws SQLException {
    if (parameters.isEmpty()) {
      return new int[0];
    }
    if (connection.getAutoCommit()) {
      // PoolerConnection cannot add its preamble to the statements of a batch.
      return inTransaction(connection, transaction -> batch(transaction, sql, parameters));
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (Object[] each : parameters) {
        bind(statement, each);
        statement.addBatch();
      }
      return statement.executeBatch();
    }
  }

  public static <T> List<T> query(
      Connection connection, String sql, RowReader<T> reader, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return rows(statement, reader, parameters);
    }
  }

  /** Runs a query that the caller has prepared. */
  public static <T> List<T> rows(
      PreparedStatement statement, RowReader<T> reader, @Nullable Object... parameters)
      throws SQLException {
    bind(statement, parameters);
    try (ResultSet rows = statement.executeQuery()) {
      List<T> result = new ArrayList<>();
      while (rows.next()) {
        result.add(reader.read(rows));
      }
      return result;
    }
  }

  /** Returns the first row of a query, which should itself limit the number of rows. */
  public static <T> Optional<T> first(
      Connection connection, String sql, RowReader<T> reader, Object... parameters)
      throws SQLException {
    return query(connection, sql, reader, parameters).stream().findFirst();
  }

  /** Returns the first column of a query. */
  public static List<String> strings(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return query(connection, sql, row -> row.getString(1), parameters);
  }

  /** Returns whether a query has a result. */
  public static boolean exists(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return !query(connection, sql, row -> true, parameters).isEmpty();
  }

  private static void bind(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
  }

  /**
   * Runs {@code work} in a single transaction on an auto-commit connection, and then restores
   * auto-commit.
   */
  public static <T> T inTransaction(Connection connection, PooledStatements.Work<T> work)
      throws SQLException {
    connection.setAutoCommit(false);
    try {
      T result = work.execute(connection);
      connection.commit();
      connection.setAutoCommit(true);
      return result;
    } catch (SQLException | RuntimeException failure) {
      try {
        connection.rollback();
        connection.setAutoCommit(true);
      } catch (SQLException rollbackFailure) {
        failure.addSuppressed(rollbackFailure);
      }
      throw failure;
    }
  }
}
