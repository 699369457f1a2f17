package io.actormesh.runtime.view;

import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated query and the index that serves it.
 *
 * @param filters the column values of the filters, in the order of the index
 * @param satisfiable false if a filter has a value that no row can contain
 * @param clamped the exact values of the filters that their columns cannot tell from other values
 */
record QueryPlan(
    List<Column> index,
    List<@Nullable Object> filters,
    boolean descending,
    boolean satisfiable,
    Map<Column, Object> clamped) {

  /**
   * Validates a query and selects its index.
   *
   * @throws IllegalArgumentException if the query is invalid or no index serves it
   */
  static QueryPlan of(RowMapping<?> mapping, Selection selection) {
    ViewTable table = mapping.table();
    Map<Column, @Nullable Object> values = new LinkedHashMap<>();
    Map<Column, Object> clamped = new HashMap<>();
    boolean satisfiable = true;
    for (Selection.Filter filter : selection.filters()) {
      RowField field = mapping.indexableField(filter.field());
      if (values.containsKey(field.column())) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The query of %s has two filters on %s (expected: at most one for each field)",
                table,
                filter.field()));
      }
      Object value = checkType(table, field, filter.value());
      try {
        values.put(field.column(), field.toColumn(value));
        if (value != null && ColumnValues.isClamped(values.get(field.column()))) {
          clamped.put(field.column(), value);
        }
      } catch (IllegalArgumentException notStorable) {
        values.put(field.column(), null);
        satisfiable = false;
      }
    }
    if (selection.orders().size() > 1) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The query of %s has %s sort fields (expected: at most one). Ties are sorted by the"
                  + " remaining fields of the index",
              table,
              selection.orders().size()));
    }
    List<Column> required = new ArrayList<>(values.keySet());
    selection.orders().stream()
        .map(order -> mapping.indexableField(order.field()).column())
        .filter(column -> !values.containsKey(column))
        .forEach(required::add);
    List<Column> index = selectIndex(table, required, values.size());
    List<@Nullable Object> filters = new ArrayList<>();
    index
        .subList(0, values.size())
        .forEach(column -> filters.add(IndexedText.fit(table, column, values::get)));
    boolean descending = selection.orders().stream().anyMatch(Selection.Order::descending);
    return new QueryPlan(index, filters, descending, satisfiable, clamped);
  }

  private static @Nullable Object checkType(
      ViewTable table, RowField field, @Nullable Object value) {
    if (value == null || field.valueClass().isInstance(value)) {
      return value;
    }
    if (value instanceof Integer number && field.valueClass() == Long.class) {
      return number.longValue();
    }
    throw new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "The filter on %s of %s has a value of type %s (expected: %s)",
            field.column().field(),
            table,
            value.getClass().getName(),
            field.valueClass().getName()));
  }

  /**
   * Returns the shortest index that starts with the filtered columns in any order, followed by the
   * sort column. The result does not depend on the order in which the indexes are declared.
   */
  private static List<Column> selectIndex(ViewTable table, List<Column> required, int filtered) {
    int length = required.size();
    return Stream.concat(Stream.of(List.<Column>of()), table.indexes().stream())
        .filter(
            index ->
                index.size() >= length
                    && index.subList(0, filtered).containsAll(required.subList(0, filtered))
                    && index.subList(filtered, length).equals(required.subList(filtered, length)))
        .min(Comparator.<List<Column>>comparingInt(List::size).thenComparing(Object::toString))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    String.format(
                        Locale.ROOT,
                        "No index of %s serves this query. Add .index(%s) to the view, and increase"
                            + " its version",
                        table,
                        required.stream()
                            .map(column -> '"' + column.field() + '"')
                            .collect(Collectors.joining(", ")))));
  }

  List<Column> sortColumns() {
    return index.subList(filters.size(), index.size());
  }

  /** Returns the scan that starts after a position, or at the first row if the position is null. */
  RowQuery scan(@Nullable Position after, int limit) {
    return new RowQuery(index, filters, descending, after, limit);
  }

  /**
   * Returns a text that is equal for queries with the same filters and order. It omits the version
   * of the view, so that paging continues when a new version takes over.
   */
  String identity() {
    List<String> conditions = new ArrayList<>();
    for (int i = 0; i < filters.size(); i++) {
      Object value = filters.get(i);
      Object canonical = value instanceof BigDecimal number ? number.stripTrailingZeros() : value;
      conditions.add(index.get(i).field() + (canonical == null ? " null" : "=" + canonical));
    }
    conditions.sort(null);
    sortColumns().forEach(column -> conditions.add(column.field() + ":" + column.type()));
    conditions.add(descending ? "descending" : "ascending");
    return String.join("\0", conditions);
  }
}
