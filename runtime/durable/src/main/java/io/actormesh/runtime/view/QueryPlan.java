package io.actormesh.runtime.view;

import io.actormesh.runtime.state.view.RowCondition;
import io.actormesh.runtime.state.view.RowCondition.OneOf;
import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated query and the index that serves it.
 *
 * @param prefixes the combinations of values of the first columns of the index
 * @param conditions the filters that are not part of the prefixes
 * @param satisfiable false if a filter has no value that a row can contain
 * @param clamped the exact values of the filters that their columns cannot tell from other values
 */
record QueryPlan(
    List<Column> index,
    List<List<@Nullable Object>> prefixes,
    List<RowCondition> conditions,
    boolean descending,
    boolean satisfiable,
    Map<Column, Object> clamped) {

  /** An index, and the filters on its first columns. */
  private record Candidate(List<Column> index, List<OneOf> leading) {
    static Candidate of(List<Column> index, List<OneOf> matches, @Nullable Column sort) {
      return new Candidate(
          index,
          index.stream()
              .map(
                  column ->
                      matches.stream()
                          .filter(each -> each.column().equals(column) && !column.equals(sort))
                          .findFirst())
              .takeWhile(Optional::isPresent)
              .map(Optional::orElseThrow)
              .toList());
    }

    boolean continuesWith(Column column) {
      return index.indexOf(column) == leading.size();
    }

    /**
     * Returns whether the index has the order, and each selected row or value. It lacks the rows
     * whose list is empty.
     */
    boolean serves(@Nullable Column sort) {
      return (sort == null || continuesWith(sort))
          && index.stream()
              .skip(leading.size())
              .noneMatch(each -> each.element() && !each.equals(sort));
    }

    int selectivity(List<RowCondition> all) {
      return 2 * leading.size()
          + (all.stream().anyMatch(each -> continuesWith(each.column())) ? 1 : 0);
    }
  }

  /**
   * Validates a query and selects its index.
   *
   * @throws IllegalArgumentException if the query is invalid or no index serves it
   * @throws io.actormesh.runtime.failure.MeshFailure if it exceeds a limit
   */
  static QueryPlan of(RowMapping<?> mapping, Selection selection) {
    QueryFilters filters = new QueryFilters(mapping, selection.filters(), null);
    if (selection.orders().size() > 1) {
      throw new IllegalArgumentException(
          "The query of "
              + mapping.table()
              + " has "
              + selection.orders().size()
              + " sort fields (expected: at most one). Ties are sorted by the remaining fields of the index");
    }
    Column sort =
        selection.orders().isEmpty()
            ? null
            : mapping.indexableField(selection.orders().get(0).field()).column();
    if (sort != null && sort.element()) {
      throw new IllegalArgumentException(
          "The query of "
              + mapping.table()
              + " is sorted by the list "
              + sort.field()
              + " (expected: a scalar field)");
    }
    boolean constant =
        selection.filters().stream()
            .anyMatch(
                each ->
                    sort != null
                        && each.field().equals(sort.field())
                        && each.operator() == Selection.Operator.EQUALS);
    return of(mapping.table(), selection, filters, constant ? null : sort);
  }

  /**
   * Plans a count, for which any index may do, including the one that serves only the order of the
   * pages.
   */
  static QueryPlan count(RowMapping<?> mapping, Selection selection) {
    try {
      return of(mapping, selection.unordered()).exact();
    } catch (IllegalArgumentException noIndex) {
      return of(mapping, selection).exact();
    }
  }

  /** Plans a query for the values of a field, which becomes the first sort column. */
  static QueryPlan distinct(
      RowMapping<?> mapping, Selection selection, String field, Class<?> type) {
    RowField values = mapping.indexableField(field);
    if (!type.isAssignableFrom(values.valueClass())) {
      throw new IllegalArgumentException(
          "type: "
              + type.getName()
              + " (expected: "
              + values.valueClass().getName()
              + ", the type of "
              + field
              + ")");
    }
    if (selection.offset() != 0
        || selection.orders().stream().anyMatch(order -> !order.field().equals(field))) {
      throw new IllegalArgumentException(
          "The query for the values of "
              + field
              + " has an offset or another sort field. To continue after a value, use whereAbove");
    }
    return of(
            mapping.table(),
            selection,
            new QueryFilters(mapping, selection.filters(), values.column()),
            values.column())
        .exact();
  }

  /**
   * Selects the shortest of the indexes that serve the most filters, regardless of the order of
   * their declarations.
   */
  private static QueryPlan of(
      ViewTable table, Selection selection, QueryFilters filters, @Nullable Column sort) {
    List<RowCondition> conditions = new ArrayList<>(filters.matches);
    conditions.addAll(filters.bounds);
    // No index can serve both the order and a range of another field.
    boolean needsFilter = sort == null ? !conditions.isEmpty() : !filters.matches.isEmpty();
    Candidate best =
        Stream.concat(Stream.of(List.<Column>of()), table.indexes().stream())
            .map(index -> Candidate.of(index, filters.matches, sort))
            .filter(each -> each.serves(sort) && (!needsFilter || each.selectivity(conditions) > 0))
            .min(
                Comparator.<Candidate>comparingInt(each -> -each.selectivity(conditions))
                    .thenComparingInt(each -> each.index().size())
                    .thenComparing(each -> each.index().toString()))
            .orElseThrow(() -> noIndex(table, suggest(filters, sort)));
    conditions.removeAll(best.leading());
    return new QueryPlan(
        best.index(),
        prefixes(table, best),
        conditions,
        selection.orders().stream().anyMatch(Selection.Order::descending),
        filters.satisfiable,
        filters.clamped);
  }

  private static Stream<Column> suggest(QueryFilters filters, @Nullable Column sort) {
    List<Column> matched =
        filters.matches.stream()
            .map(OneOf::column)
            .filter(each -> !each.equals(sort))
            .distinct()
            .toList();
    Column list =
        Stream.concat(Stream.ofNullable(sort), matched.stream())
            .filter(Column::element)
            .findFirst()
            .orElse(null);
    return Stream.concat(
        matched.stream().filter(each -> !each.element() || each.equals(list)),
        sort == null
            ? filters.bounds.stream().map(RowCondition::column).limit(1)
            : Stream.of(sort));
  }

  static IllegalArgumentException noIndex(ViewTable table, Stream<Column> required) {
    return new IllegalArgumentException(
        "No index of "
            + table
            + " serves this query. Add .index("
            + required
                .distinct()
                .map(column -> '"' + column.field() + '"')
                .collect(Collectors.joining(", "))
            + ") to the view, and increase its version");
  }

  private static List<List<@Nullable Object>> prefixes(ViewTable table, Candidate candidate) {
    List<List<@Nullable Object>> all = List.of(List.of());
    for (OneOf match : candidate.leading()) {
      List<@Nullable Object> values =
          match.values().isEmpty() ? Collections.singletonList(null) : match.values();
      ViewFailures.requireAtMost(
          QueryFilters.MAX_VALUES,
          (long) all.size() * values.size(),
          "The number of combinations of values in the filters");
      all =
          all.stream()
              .flatMap(
                  start ->
                      values.stream()
                          .map(value -> Stream.concat(start.stream(), Stream.of(value)).toList()))
              .toList();
    }
    List<Column> columns = candidate.index().subList(0, candidate.leading().size());
    return all.stream()
        .map(
            values ->
                columns.stream()
                    .map(
                        column ->
                            IndexedText.fit(
                                table, column, each -> values.get(columns.indexOf(each))))
                    .toList())
        .toList();
  }

  /** Returns this plan if the database alone can tell which rows it selects. */
  QueryPlan exact() {
    if (!clamped.isEmpty()) {
      throw ViewFailures.distantDate(clamped.keySet().iterator().next().field());
    }
    return this;
  }

  List<Column> sortColumns() {
    return index.subList(prefixes.get(0).size(), index.size());
  }

  /** Returns the scan that starts after a position, or at the offset if the position is null. */
  RowQuery scan(@Nullable Position after, int offset, int limit) {
    return new RowQuery(
        index, prefixes, conditions, descending, after, after == null ? offset : 0, limit);
  }

  /**
   * Returns a text that is equal for queries with the same filters and order. It omits the version
   * of the view, so that paging continues when a new version takes over.
   */
  String identity() {
    Set<String> filters = new TreeSet<>();
    for (List<@Nullable Object> prefix : prefixes) {
      for (int i = 0; i < prefix.size(); i++) {
        filters.add(index.get(i).field() + (prefix.get(i) == null ? " null" : "=" + prefix.get(i)));
      }
    }
    for (RowCondition condition : conditions) {
      filters.add(
          condition.column().field()
              + (condition instanceof RowCondition.Bound bound
                  ? Arrays.asList(bound.lower(), bound.inclusive(), bound.value())
                  : ((OneOf) condition).values()));
    }
    List<String> parts = new ArrayList<>(filters);
    sortColumns().forEach(column -> parts.add(column.field() + ":" + column.type()));
    parts.add(descending ? "descending" : "ascending");
    return String.join("\0", parts);
  }
}
