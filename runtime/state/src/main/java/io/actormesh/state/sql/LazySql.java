package io.actormesh.state.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A statement for any database, which is expanded when the first connection reveals how to quote
 * its identifiers. Thread-safe.
 */
public final class LazySql {
  private final SqlTemplate tables;
  private final String template;
  private volatile @Nullable String expanded;

  public LazySql(SqlTemplate tables, String template) {
    this.tables = tables;
    this.template = template;
  }

  public String on(Connection connection) throws SQLException {
    String sql = expanded;
    if (sql == null) {
      sql = tables.quotedFor(connection).expand(template);
      expanded = sql;
    }
    return sql;
  }
}
