package io.actormesh.state.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of one key in an index, which are deleted in steps. All methods block.
 *
 * @param table the name of the table
 * @param key the leading columns of the index
 * @param values the values of those columns
 * @param position the last column of the index
 */
public record RowRange(String table, List<String> key, List<Object> values, String position) {

  /** The number of rows that one step deletes. */
  public static final int STEP = 2000;

  /** Returns the position of the row that follows the first step, or empty if one step suffices. */
  public Optional<Object> bound(Connection connection, Database database) throws SQLException {
    return bound(connection, database, "", "");
  }

  /** Returns the bound of a step that starts after a position. */
  public Optional<Object> boundAfter(Connection connection, Database database, Object after)
      throws SQLException {
    return bound(connection, database, " AND " + position + " > ?", "", after);
  }

  /** Returns the bound of a step that starts at the end. */
  public Optional<Object> boundFromEnd(Connection connection, Database database)
      throws SQLException {
    return bound(connection, database, "", " DESC");
  }

  /** Returns the bound of a step that starts before a position, and moves toward the start. */
  public Optional<Object> boundBefore(Connection connection, Database database, Object before)
      throws SQLException {
    return bound(connection, database, " AND " + position + " < ?", " DESC", before);
  }

  private Optional<Object> bound(
      Connection connection, Database database, String condition, String direction, Object... more)
      throws SQLException {
    // H2 reads an index in order only if the query sorts by all of its columns.
    String order = String.join(direction + ", ", key) + direction + ", " + position + direction;
    String sql =
        "SELECT " + position + " FROM " + table + where() + condition + " ORDER BY " + order;
    return Jdbc.first(
        connection, sql + database.limit(STEP, 1), row -> row.getObject(1), with(more));
  }

  /** Deletes the rows whose position satisfies a comparison, such as {@code <}. */
  public int delete(Connection connection, String comparison, Object bound) throws SQLException {
    return Jdbc.update(
        connection,
        "DELETE FROM " + table + where() + " AND " + position + " " + comparison + " ?",
        with(bound));
  }

  /** Deletes the rows strictly between two positions. */
  public int deleteBetween(Connection connection, Object low, Object high) throws SQLException {
    String range = " AND " + position + " > ? AND " + position + " < ?";
    return Jdbc.update(connection, "DELETE FROM " + table + where() + range, with(low, high));
  }

  public int deleteAll(Connection connection) throws SQLException {
    return Jdbc.update(connection, "DELETE FROM " + table + where(), with());
  }

  private String where() {
    return " WHERE " + String.join(" = ? AND ", key) + " = ?";
  }

  private Object[] with(Object... more) {
    List<Object> all = new ArrayList<>(values);
    all.addAll(List.of(more));
    return all.toArray();
  }
}
