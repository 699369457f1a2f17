package io.actormesh.test.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs statements as the user {@code shop}. A method that takes a URL opens a new connection. */
public final class Sql {

  /** A function that converts the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private Sql() {}

  /** Returns the node settings that use a database as the state database. */
  public static String settings(String url) {
    return "actormesh.state { url = \"" + url + "\", user = shop }\n";
  }

  public static Connection connect(String url) throws SQLException {
    return DriverManager.getConnection(url, "shop", "");
  }

  public static void execute(String url, String sql) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Returns the number of rows in a table. The table name may be followed by a {@code where}
   * clause.
   */
  public static long count(String url, String table) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from " + table)) {
      rows.next();
      return rows.getLong(1);
    }
  }

  /** Runs a statement with positional parameters, and ignores its result. */
  public static void execute(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = prepare(connection, sql, parameters)) {
      statement.execute();
    }
  }

  /** Runs a query with positional parameters, and returns its converted rows. */
  public static <T> List<T> query(
      Connection connection, String sql, RowReader<T> reader, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = prepare(connection, sql, parameters);
        ResultSet rows = statement.executeQuery()) {
      List<T> result = new ArrayList<>();
      while (rows.next()) {
        result.add(reader.read(rows));
      }
      return result;
    }
  }

  /** Returns whether a query has a result. */
  public static boolean exists(Connection connection, String sql, Object... parameters)
      throws SQLException {
    return !query(connection, sql, row -> true, parameters).isEmpty();
  }

  private static PreparedStatement prepare(Connection connection, String sql, Object[] parameters)
      throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }
}
