package io.actormesh.state.view;

import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.ByteLimit;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The SELECT statement for a page or the count of a view. Every value is a parameter.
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

  /** The prefix of the numbered labels of the sort columns. */
  static final String SORT = "mesh_sort";

  private final ViewSchema schema;
  private final RowQuery query;
  private final ViewFilters filters;

  /** The sort columns and the key. */
  private final List<Column> columns;

  private final List<@Nullable Object> position = new ArrayList<>();
  private final List<String> ranges = new ArrayList<>();
  private String sql = "";

  private ViewScan(ViewSchema schema, ViewTable table, RowQuery query) {
    this.schema = schema;
    this.query = query;
    this.filters = new ViewFilters(schema, table, query);
    this.columns = ViewSchema.withKey(query.sortColumns());
  }

  /**
   * Returns the statement for a page, whose first columns are the key, a placeholder for the
   * sequence number, and the row. It ends with the row that reaches {@code maxBytes}.
   */
  static ViewScan page(ViewSchema schema, ViewTable table, RowQuery query, long maxBytes) {
    ViewScan scan = new ViewScan(schema, table, query);
    scan.addRanges();
    scan.sql = scan.merge(table, maxBytes);
    return scan;
  }

  /** Returns the statement that counts the rows. */
  static ViewScan count(ViewSchema schema, ViewTable table, RowQuery query) {
    ViewScan scan = new ViewScan(schema, table, query);
    ViewFilters filters = scan.filters;
    scan.sql =
        "SELECT COUNT("
            + (scan.repeatsRows() ? "DISTINCT mesh_key" : "*")
            + ") FROM "
            + filters.prefixes()
            + filters.source()
            + filters.where();
    return scan;
  }

  /**
   * Runs the statement.
   *
   * @param prefix an empty string, or the EXPLAIN keywords
   */
  <T> List<T> run(Connection connection, String prefix, Jdbc.RowReader<T> reader)
      throws SQLException {
    if (!schema.isPostgres()) {
      return Jdbc.query(connection, prefix + sql, reader, filters.parameters.toArray());
    }
    try (PreparedStatement statement =
        connection.prepareStatement(PREFER_INDEX_ORDER + prefix + sql)) {
      for (int i = 0; i < filters.parameters.size(); i++) {
        statement.setObject(i + 1, filters.parameters.get(i));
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

  /** Returns whether a row can be in the ranges of several elements. */
  private boolean repeatsRows() {
    return filters.scansList() && filters.hasSeveralPrefixes();
  }

  /**
   * Returns whether the ranges contain the rows. Otherwise, only the rows of the final page are
   * read. H2 would hold all rows that it sorts in the node's heap.
   */
  private boolean readsRows() {
    return schema.isPostgres()
        && !filters.scansList()
        && !filters.hasSeveralPrefixes()
        && query.offset() == 0;
  }

  private String merge(ViewTable table, long maxBytes) {
    boolean fits = (long) query.limit() * ViewStore.MAX_ROW_BYTES <= maxBytes;
    String page =
        ranges.size() == 1 && readsRows()
            ? ranges.get(0)
            : (select() + "* FROM ((" + String.join(") UNION ALL (", ranges) + ")) AS ranges")
                + (orderByLabels() + " LIMIT " + query.limit() + " OFFSET " + query.offset());
    if (readsRows()) {
      return fits ? page : ByteLimit.upTo(maxBytes, page, "mesh_row", order());
    }
    String ofRow = " FROM " + ViewSchema.quote(table.name()) + " WHERE mesh_key = page.mesh_id)";
    String sizes =
        "SELECT page.*, (SELECT "
            + ByteLimit.sizeOf("mesh_row")
            + ofRow
            + " AS mesh_size FROM ("
            + page
            + ") AS page";
    String keys = fits ? page : ByteLimit.upToSize(maxBytes, sizes, "mesh_size", order());
    return "SELECT mesh_id, 0, (SELECT mesh_row"
        + ofRow
        + ", "
        + SORT
        + "0 FROM ("
        + keys
        + ") AS page"
        + orderByLabels();
  }

  private String select() {
    return repeatsRows() ? "SELECT DISTINCT " : "SELECT ";
  }

  private String orderByLabels() {
    return " ORDER BY " + order();
  }

  private String order() {
    return schema.orderOf(
        IntStream.range(0, columns.size()).mapToObj(i -> SORT + i).toList(), query.descending());
  }

  private void addRanges() {
    RowQuery.Position after = query.after();
    if (after == null) {
      addRange(0, () -> "TRUE");
      return;
    }
    position.addAll(after.values());
    position.add(after.key());
    for (int i = 0; i < columns.size(); i++) {
      // These rows equal the position before this column, and follow it in this column.
      Column column = columns.get(i);
      Object value = position.get(i);
      if (value != null || query.descending()) {
        addRange(i, () -> filters.compare(column, query.descending() ? "<" : ">", value));
      }
      if (value != null && !query.descending() && !ViewSchema.isKey(column)) {
        addRange(i, () -> filters.equal(column, null));
      }
    }
  }

  private void addRange(int equalColumns, Supplier<String> bound) {
    StringJoiner fields =
        new StringJoiner(", ")
            .add("mesh_key AS mesh_id" + (readsRows() ? ", 0 AS mesh_number, mesh_row" : ""));
    for (int i = 0; i < columns.size(); i++) {
      fields.add(schema.sortName(columns.get(i)) + " AS " + SORT + i);
    }
    String prefixes = filters.prefixes();
    StringJoiner where = filters.where();
    for (int i = 0; i < equalColumns; i++) {
      where.add(filters.equal(columns.get(i), position.get(i)));
    }
    where.add(bound.get());
    String limit = " LIMIT " + (query.offset() + query.limit());
    String range =
        "SELECT "
            + fields
            + " FROM "
            + filters.source()
            + where
            + " ORDER BY "
            + schema.order(query.index(), query.descending())
            + limit;
    if (prefixes.isEmpty()) {
      ranges.add(range);
    } else if (schema.isPostgres()) {
      ranges.add("SELECT part.* FROM " + prefixes + "LATERAL (" + range + ") AS part");
    } else {
      // H2 has no lateral joins, so it sorts all entries that have one of the prefixes.
      ranges.add(
          select()
              + fields
              + " FROM "
              + prefixes
              + filters.source()
              + where
              + orderByLabels()
              + limit);
    }
  }
}
