package io.actormesh.state.sql;

import io.actormesh.state.sql.PooledStatements.Work;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A transaction in which PostgreSQL reads a page in the order of its index. If the statistics are
 * missing or suggest few rows, it would otherwise read and sort all rows after the page's start.
 */
public final class IndexOrder {

  /** The select list that excludes all other scans until the end of a transaction. */
  public static final String SETTINGS =
      "set_config('enable_bitmapscan', 'off', true), set_config('enable_seqscan', 'off', true)";

  private IndexOrder() {}

  /** Runs work in the connection's transaction, or in a new one. Blocks. */
  public static <T> T run(Connection connection, Database database, Work<T> work)
      throws SQLException {
    if (database != Database.POSTGRESQL) {
      return work.execute(connection);
    }
    if (connection.getAutoCommit()) {
      return Jdbc.inTransaction(connection, transaction -> run(transaction, database, work));
    }
    Jdbc.run(connection, "SELECT " + SETTINGS);
    return work.execute(connection);
  }

  /** Returns the lowest name after another. For {@code >}, H2 would read all equal entries. */
  public static String successor(String name) {
    return name + (char) 1;
  }
}
