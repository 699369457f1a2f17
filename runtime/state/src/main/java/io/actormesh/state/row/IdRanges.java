package io.actormesh.state.row;

import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Reads the persistence IDs of one service as a range of an index. In PostgreSQL, IDs with one
 * prefix are adjacent only in the collation "C". New tables have it, and older ones can get an
 * additional index. All methods block.
 */
public final class IdRanges {

  private static final String INDEX =
      "CREATE INDEX CONCURRENTLY IF NOT EXISTS actormesh_%1$s_ids ON {%1$s} ({persistenceId} COLLATE \"C\");\n";

  /** The query for a valid index whose first column is the ID in the collation "C". */
  private static final String HAS_INDEX =
      """
      SELECT 1 FROM pg_index i
        JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
        JOIN pg_collation c ON c.oid = i.indcollation[0]
        WHERE i.indrelid = to_regclass(?) AND i.indisvalid AND i.indpred IS NULL AND c.collname = 'C'
          AND a.attname = trim(both '"' from ?::text)\
      """;

  private static final String NEXT =
      "SELECT {persistenceId} COLLATE \"C\" FROM {%1$s} WHERE {persistenceId} COLLATE \"C\" > %2$s"
          + " AND {persistenceId} COLLATE \"C\" < ?2 ORDER BY 1 LIMIT 1";

  private IdRanges() {}

  /**
   * Returns the script that adds the indexes to tables without the collation "C" without blocking
   * writes.
   */
  public static String script(SqlTemplate journal, SqlTemplate states) {
    return journal.expand(INDEX.replace("%1$s", "event_journal"))
        + states.expand(INDEX.replace("%1$s", "durable_state"));
  }

  /** Returns the lowest string above all that have a prefix, in binary order, if it is simple. */
  public static Optional<String> limit(String prefix) {
    int last = prefix.length() - 1;
    return last < 0 || prefix.charAt(last) >= Character.MIN_SURROGATE - 1
        ? Optional.empty()
        : Optional.of(prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
  }

  /** Returns whether {@link #query} can use an index of a table in PostgreSQL. */
  public static boolean isIndexed(Connection connection, SqlTemplate names, String table)
      throws SQLException {
    return Jdbc.exists(
        connection, HAS_INDEX, names.expand("{" + table + "}"), names.expand("{persistenceId}"));
  }

  /**
   * Returns a query of PostgreSQL that seeks from one ID to the next, so it reads none of their
   * further events. Its numbered parameters are the previous ID, the limit of the range and the
   * number of IDs.
   */
  public static String query(SqlTemplate template, String table) {
    String next = NEXT.replace("%1$s", table);
    return template.expand(
        ("WITH RECURSIVE ids(id) AS ((" + next.replace("%2$s", "?1") + ")")
            + (" UNION ALL SELECT ("
                + next.replace("%2$s", "ids.id")
                + ") FROM ids WHERE id IS NOT NULL)")
            + " SELECT id FROM ids WHERE id IS NOT NULL LIMIT ?3");
  }

  public static List<String> read(
      Connection connection, NumberedSql query, String after, String limit, int count)
      throws SQLException {
    return Jdbc.strings(connection, query.text(), query.arguments(after, limit, count));
  }
}
