package io.actormesh.state.view;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.view.RowCondition;
import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import io.actormesh.state.schema.ViewSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the tables and the conditions of a scan. Its methods add parameters, so they must be
 * called in the order of their text.
 */
final class ViewFilters {
  final List<Object> parameters = new ArrayList<>();
  private final ViewSchema schema;
  private final ViewTable table;
  private final RowQuery query;
  private final Optional<Column> list;

  /** The positions in which the prefixes differ. */
  private final List<Integer> varying;

  ViewFilters(ViewSchema schema, ViewTable table, RowQuery query) {
    this.schema = schema;
    this.table = table;
    this.query = query;
    this.list = query.index().stream().filter(Column::element).findAny();
    List<@Nullable Object> first = query.prefixes().get(0);
    this.varying =
        IntStream.range(0, first.size())
            .filter(
                i ->
                    query.prefixes().stream()
                        .anyMatch(each -> !Objects.equals(each.get(i), first.get(i))))
            .boxed()
            .toList();
  }

  /** Returns whether the index belongs to the table of a list. */
  boolean scansList() {
    return list.isPresent();
  }

  boolean hasSeveralPrefixes() {
    return !varying.isEmpty();
  }

  /** Returns the table of the index, as {@code s}. */
  String source() {
    return ViewSchema.quote(list.map(table::nameOf).orElse(table.name())) + " s";
  }

  /**
   * Returns the prefixes as a table {@code v} and a comma, or an empty string if there is only one.
   */
  String prefixes() {
    if (varying.isEmpty()) {
      return "";
    }
    query
        .prefixes()
        .forEach(prefix -> varying.forEach(i -> parameters.add(requireNonNull(prefix.get(i)))));
    String row =
        varying.stream()
            .map(i -> schema.typedParameter(query.index().get(i)))
            .collect(Collectors.joining(", ", "(", ")"));
    return "(VALUES "
        + repeat(row, query.prefixes().size())
        + varying.stream().map(i -> "mesh_v" + i).collect(Collectors.joining(", ", ") v (", "), "));
  }

  /** Returns the WHERE clause for the prefixes and the conditions. */
  StringJoiner where() {
    StringJoiner where = new StringJoiner(" AND ", " WHERE ", "").add("mesh_deleted = FALSE");
    List<@Nullable Object> first = query.prefixes().get(0);
    for (int i = 0; i < first.size(); i++) {
      Column column = query.index().get(i);
      where.add(
          varying.contains(i)
              ? schema.sortName(column) + " = " + schema.sortValue(column, "v.mesh_v" + i)
              : equal(column, first.get(i)));
    }
    query.conditions().forEach(condition -> where.add(text(condition)));
    return where;
  }

  String equal(Column column, @Nullable Object value) {
    return value == null ? operand(column) + " IS NULL" : compare(column, "=", value);
  }

  String compare(Column column, String operator, @Nullable Object value) {
    if (value == null) {
      return operand(column) + " IS NOT NULL";
    }
    parameters.add(value);
    return operand(column) + " " + operator + " " + schema.sortParameter(column);
  }

  private String operand(Column column) {
    return ViewSchema.isKey(column) || query.index().contains(column)
        ? schema.sortName(column)
        : schema.sortValue(column, ViewSchema.name(column));
  }

  private String text(RowCondition condition) {
    Column column = condition.column();
    String test =
        condition instanceof RowCondition.Bound bound
            ? compare(
                column, (bound.lower() ? ">" : "<") + (bound.inclusive() ? "=" : ""), bound.value())
            : oneOf((RowCondition.OneOf) condition);
    boolean inOtherTable =
        column.element()
            ? condition instanceof RowCondition.OneOf
            : scansList() && !query.index().contains(column);
    return inOtherTable
        ? "EXISTS (SELECT 1 FROM "
            + ViewSchema.quote(column.element() ? table.nameOf(column) : table.name())
            + " o WHERE o.mesh_key = s.mesh_key AND "
            + test
            + ")"
        : test;
  }

  private String oneOf(RowCondition.OneOf condition) {
    String name = ViewSchema.name(condition.column());
    if (condition.values().isEmpty()) {
      return name + " IS NULL";
    }
    List<String> suffixes = condition.suffixes();
    parameters.addAll(condition.values());
    parameters.addAll(suffixes);
    String exact = name + " IN (" + repeat("?", condition.values().size()) + ")";
    return suffixes.isEmpty()
        ? exact
        : "("
            + exact
            + " OR RIGHT("
            + name
            + ", "
            + suffixes.get(0).length()
            + ") IN ("
            + repeat("?", suffixes.size())
            + "))";
  }

  private static String repeat(String text, int count) {
    return String.join(", ", Collections.nCopies(count, text));
  }
}
