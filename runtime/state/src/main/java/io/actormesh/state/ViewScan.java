package io.actormesh.state;

import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The SELECT statement for a page of a view. Every value is a parameter.
 *
 * <p>The rows after a position are not a single range for the query planner, because comparisons
 * with null are unknown. The statement is therefore a union of simple ranges, each of which reads
 * at most one page from the index. On PostgreSQL, the cost of a page depends neither on its
 * position nor on ties. H2 also steps over the index entries that tie with the position or are
 * null.
 */
final class ViewScan {

  /**
   * The statement that makes PostgreSQL read an index in its order. If the statistics underestimate
   * the matching rows, as they do after a build, it would otherwise read and sort all of them. The
   * settings last for the implicit transaction of both statements. JIT compilation is disabled
   * because the cost penalty of a remaining sort would trigger it.
   */
  private static final String PREFER_INDEX_ORDER =
      "SELECT set_config('enable_sort', 'off', true), set_config('jit', 'off', true); ";

  private final ViewSchema schema;
  private final ViewTable table;
  private final RowQuery query;
  private final List<Column> columns;
  private final List<@Nullable Object> values;
  private final List<String> ranges = new ArrayList<>();
  private final List<Object> parameters = new ArrayList<>();

  ViewScan(ViewSchema schema, ViewTable table, RowQuery query) {
    this.schema = schema;
    this.table = table;
    this.query = query;
    this.columns = ViewSchema.withKey(query.index());
    this.values = new ArrayList<>(query.filters());
    RowQuery.Position after = query.after();
    if (after == null) {
      addRange(values.size(), "", null);
      return;
    }
    values.addAll(after.values());
    values.add(after.key());
    for (int i = query.filters().size(); i < columns.size(); i++) {
      addRangesAfter(i);
    }
  }

  /**
   * Runs the statement, whose first columns are the key, the sequence number and the row.
   *
   * @param prefix an empty string, or the EXPLAIN keywords
   */
  <T> List<T> run(Connection connection, String prefix, Jdbc.RowReader<T> reader)
      throws SQLException {
    if (!schema.isPostgres()) {
      return Jdbc.query(connection, prefix + sql(), reader, parameters.toArray());
    }
    try (PreparedStatement statement =
        connection.prepareStatement(PREFER_INDEX_ORDER + prefix + sql())) {
      for (int i = 0; i < parameters.size(); i++) {
        statement.setObject(i + 1, parameters.get(i));
      }
      statement.execute();
      statement.getMoreResults();
      List<T> result = new ArrayList<>();
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          result.add(reader.read(rows));
        }
      }
      return result;
    }
  }

  private String sql() {
    if (ranges.size() == 1) {
      return ranges.get(0);
    }
    return "SELECT * FROM (("
        + String.join(") UNION ALL (", ranges)
        + ")) AS ranges"
        + orderAndLimit();
  }

  /**
   * Adds the rows that equal the position before the given column, and follow it in that column.
   */
  private void addRangesAfter(int position) {
    Column column = columns.get(position);
    String name = schema.sortName(column);
    Object value = values.get(position);
    if (value == null) {
      if (query.descending()) {
        addRange(position, name + " IS NOT NULL", null);
      }
      return;
    }
    String operator = query.descending() ? " < " : " > ";
    addRange(position, name + operator + schema.sortParameter(column), value);
    if (!query.descending() && !ViewSchema.isKey(column)) {
      addRange(position, name + " IS NULL", null);
    }
  }

  private void addRange(int equalColumns, String bound, @Nullable Object boundValue) {
    StringJoiner where = new StringJoiner(" AND ").add("mesh_deleted = FALSE");
    for (int i = 0; i < equalColumns; i++) {
      Column column = columns.get(i);
      Object value = values.get(i);
      if (value == null) {
        where.add(schema.sortName(column) + " IS NULL");
      } else {
        where.add(schema.sortName(column) + " = " + schema.sortParameter(column));
        parameters.add(value);
      }
    }
    if (!bound.isEmpty()) {
      where.add(bound);
    }
    if (boundValue != null) {
      parameters.add(boundValue);
    }
    StringJoiner select = new StringJoiner(", ");
    select.add("mesh_key AS mesh_id, mesh_sequence_number, mesh_row, mesh_deleted");
    columns.forEach(column -> select.add(schema.sortName(column)));
    ranges.add(
        "SELECT "
            + select
            + " FROM "
            + ViewSchema.quote(table.name())
            + " WHERE "
            + where
            + orderAndLimit());
  }

  private String orderAndLimit() {
    return " ORDER BY "
        + schema.order(query.index(), query.descending())
        + " LIMIT "
        + query.limit();
  }
}
