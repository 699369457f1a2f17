package io.actormesh.state;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs statements as the user {@code shop}, each on a new connection. */
public final class Sql {

  private Sql() {}

  public static Connection connect(String url) throws SQLException {
    return DriverManager.getConnection(url, "shop", "");
  }

  static void execute(String url, String sql) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Returns the number of rows in a table. The table name may be followed by a {@code where}
   * clause.
   */
  static long count(String url, String table) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from " + table)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
