package io.actormesh.runtime.view;

import io.actormesh.runtime.state.view.RowCondition.Bound;
import io.actormesh.runtime.state.view.RowCondition.OneOf;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import io.actormesh.runtime.view.Selection.Filter;
import io.actormesh.runtime.view.Selection.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the filters of a query, and converts their values to column values. */
final class QueryFilters {
  /**
   * The maximum number of values in all filters of a query, and of their combinations in its index.
   */
  static final int MAX_VALUES = 1000;

  private static final int MAX_FILTERS = 32;

  /** The maximum size of a prefix or of a bound of text, within which an index keeps the order. */
  private static final int MAX_BOUND_BYTES = 256;

  final List<OneOf> matches = new ArrayList<>();
  final List<Bound> bounds = new ArrayList<>();

  /** The exact values of the filters that their columns cannot tell from other values. */
  final Map<Column, Object> clamped = new HashMap<>();

  /** False if a filter has no value that a row can contain. */
  boolean satisfiable = true;

  private final ViewTable table;

  /**
   * Converts the filters.
   *
   * @param distinct the column whose values the query lists, or null
   */
  QueryFilters(RowMapping<?> mapping, List<Filter> filters, @Nullable Column distinct) {
    this.table = mapping.table();
    ViewFailures.requireAtMost(MAX_FILTERS, filters.size(), "The number of filters");
    ViewFailures.requireAtMost(
        MAX_VALUES,
        filters.stream()
            .filter(each -> each.operator() == Operator.IN)
            .mapToLong(each -> each.values().size())
            .sum(),
        "The number of values in the filters");
    for (Filter filter : filters) {
      RowField field = mapping.indexableField(filter.field());
      check(filter, field, distinct);
      if (filter.isRange()) {
        addRange(filter, field);
      } else {
        addMatch(filter, field);
      }
    }
  }

  private void check(Filter filter, RowField field, @Nullable Column distinct) {
    Column column = field.column();
    Operator operator = filter.operator();
    if (operator != Operator.EQUALS && filter.values().stream().anyMatch(Objects::isNull)) {
      throw invalid(
          filter, "has a null value. Omit the filter, or select nulls with where(field, null)");
    }
    if (operator == Operator.STARTS_WITH && field.valueClass() != String.class) {
      throw invalid(filter, "has a prefix, which requires a String field");
    }
    if (column.element()) {
      if (operator == Operator.EQUALS || (filter.isRange() && !column.equals(distinct))) {
        throw invalid(filter, "compares a whole list. Use whereContains or whereIn");
      }
      if (!table.lists().contains(column)) {
        throw QueryPlan.noIndex(table, Stream.of(column));
      }
    } else if (operator == Operator.CONTAINS) {
      throw invalid(filter, "requires a list or a set. Use where or whereStartsWith");
    } else if (!filter.isRange()
        && matches.stream().anyMatch(other -> other.column().equals(column))) {
      throw new IllegalArgumentException(
          "The query of "
              + table
              + " has two filters on "
              + filter.field()
              + " (expected: at most one where or whereIn for each field)");
    }
  }

  private IllegalArgumentException invalid(Filter filter, String problem) {
    return new IllegalArgumentException(
        "The filter on " + filter.field() + " of " + table + " " + problem);
  }

  private void addMatch(Filter filter, RowField field) {
    Set<Object> values = new TreeSet<>(Comparator.comparing(Object::toString));
    boolean selectsNull = false;
    for (Object given : filter.values()) {
      Object value = checkType(table, field, given);
      selectsNull = value == null;
      Object stored = storable(field, value);
      if (stored != null) {
        values.add(ColumnValues.canonical(stored));
      }
      if (value != null && ColumnValues.isClamped(stored)) {
        if (filter.operator() != Operator.EQUALS) {
          throw ViewFailures.distantDate(filter.field());
        }
        clamped.put(field.column(), value);
      }
    }
    satisfiable &= selectsNull || !values.isEmpty();
    List<String> suffixes =
        values.stream()
            .filter(
                value ->
                    !field.column().element()
                        && value instanceof String text
                        && IndexedText.mayShorten(text))
            .map(text -> IndexedText.hashSuffix((String) text))
            .toList();
    matches.add(new OneOf(field.column(), List.copyOf(values), suffixes));
  }

  private static @Nullable Object storable(RowField field, @Nullable Object value) {
    try {
      return field.toColumn(value);
    } catch (IllegalArgumentException notStorable) {
      return null;
    }
  }

  private void addRange(Filter filter, RowField field) {
    Object value = checkType(table, field, filter.values().get(0));
    Object stored = storable(field, value);
    if (stored == null
        || (value instanceof String text
            && (!ColumnValues.isStorable(text)
                || ColumnValues.indexBytes(text) > MAX_BOUND_BYTES))) {
      throw ViewFailures.invalid(
          filter.field()
              + ": invalid bound or prefix (expected: a number of at most 1000 digits, or at most "
              + MAX_BOUND_BYTES
              + " bytes of text without U+0000 and unpaired surrogates)");
    }
    Operator operator = filter.operator();
    bounds.add(
        new Bound(
            field.column(),
            operator != Operator.AT_MOST && operator != Operator.BELOW,
            operator != Operator.ABOVE && operator != Operator.BELOW,
            ColumnValues.canonical(stored)));
    if (operator == Operator.STARTS_WITH) {
      bounds.add(new Bound(field.column(), false, false, successor((String) stored)));
    }
  }

  /** Returns the first text that follows all texts with a prefix, or null if there is none. */
  private static @Nullable String successor(String prefix) {
    int[] points = prefix.codePoints().toArray();
    for (int last = points.length - 1; last >= 0; last--) {
      if (points[last] < Character.MAX_CODE_POINT) {
        points[last] =
            points[last] + 1 == Character.MIN_SURROGATE
                ? Character.MAX_SURROGATE + 1
                : points[last] + 1;
        return new String(points, 0, last + 1);
      }
    }
    return null;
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
}
