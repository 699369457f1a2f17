package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewRow;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A version that can answer the queries of a view: the view itself, or a version that it replaces.
 * The methods that read rows block.
 *
 * @param <P> the row type of this version
 * @param <R> the row type of the queried view
 */
record ViewSource<P, R>(
    RowMapping<P> mapping, ViewState state, Function<? super P, ? extends R> convert) {

  /** The size at which a page with a cursor ends. */
  private static final long PAGE_BYTES = Math.max(4 << 20, Runtime.getRuntime().maxMemory() / 32);

  /** The size limit of a result that cannot be continued, and therefore fails instead. */
  private static final long RESULT_BYTES = 4 * PAGE_BYTES;

  /** Returns the sources of a view, newest first. */
  static <R> List<ViewSource<?, R>> allOf(View<R> view, Function<View<?>, ViewState> states) {
    List<ViewSource<?, R>> sources = new ArrayList<>();
    collect(view, Function.<R>identity(), states, sources);
    return List.copyOf(sources);
  }

  private static <P, R> void collect(
      View<P> view,
      Function<P, R> convert,
      Function<View<?>, ViewState> states,
      List<ViewSource<?, R>> sources) {
    sources.add(new ViewSource<>(view.mapping(), states.apply(view), convert));
    View.Predecessor<?, P> predecessor = view.predecessor();
    if (predecessor != null) {
      collectPredecessor(predecessor, convert, states, sources);
    }
  }

  private static <Q, P, R> void collectPredecessor(
      View.Predecessor<Q, P> predecessor,
      Function<P, R> convert,
      Function<View<?>, ViewState> states,
      List<ViewSource<?, R>> sources) {
    Function<Q, R> composed = row -> convert.apply(predecessor.convert().apply(row));
    collect(predecessor.view(), composed, states, sources);
  }

  Optional<R> get(String key) {
    if (!ColumnValues.isStorable(key)) {
      return Optional.empty();
    }
    return state.store().read(mapping.table(), List.of(key), RESULT_BYTES).rows().stream()
        .findFirst()
        .flatMap(this::decode)
        .map(this::converted);
  }

  Map<String, R> getAll(List<String> keys) {
    Map<String, ViewRow> stored = new HashMap<>();
    ViewStore.Rows found =
        state
            .store()
            .read(
                mapping.table(),
                keys.stream().filter(ColumnValues::isStorable).toList(),
                RESULT_BYTES);
    if (!found.omitted().isEmpty()) {
      throw tooLarge("Read fewer keys per query");
    }
    found.rows().forEach(row -> stored.put(row.key(), row));
    Map<String, R> rows = new LinkedHashMap<>();
    keys.forEach(
        key ->
            Optional.ofNullable(stored.get(key))
                .flatMap(this::decode)
                .ifPresent(row -> rows.put(key, converted(row))));
    return Collections.unmodifiableMap(rows);
  }

  long count(QueryPlan plan) {
    return plan.satisfiable() ? state.store().count(mapping.table(), plan.scan(null, 0, 0)) : 0;
  }

  /**
   * Returns the values of the first sort column. They come from the rows, because a column can lose
   * precision.
   */
  Stream<Object> distinct(QueryPlan plan, int limit) {
    if (!plan.satisfiable()) {
      return Stream.empty();
    }
    Column column = plan.sortColumns().get(0);
    return state
        .store()
        .distinct(
            mapping.table(),
            plan.scan(null, 0, limit),
            (value, stored) -> {
              P row = decode(stored).orElseThrow();
              return requireNonNull(
                  column.element()
                      ? mapping.elements(row, column).get(value)
                      : mapping.fieldValue(row, column));
            })
        .stream()
        .distinct();
  }

  ViewPage<R> page(QueryPlan plan, Selection selection, int limit, String cursor) {
    String view = mapping.table().view();
    Position after =
        cursor.isEmpty()
            ? null
            : Cursors.decode(view, plan, cursor).orElseThrow(ViewFailures::invalidCursor);
    if (!plan.satisfiable()) {
      return new ViewPage<>(List.of(), Optional.empty());
    }
    // The additional row shows whether another page follows.
    long maxBytes = selection.pagesByOffset() ? RESULT_BYTES : PAGE_BYTES;
    List<ViewRow> stored =
        state
            .store()
            .scan(mapping.table(), plan.scan(after, selection.offset(), limit + 1), maxBytes);
    boolean shortened =
        stored.size() <= limit
            && stored.stream().mapToLong(row -> requireNonNull(row.encoded()).size()).sum()
                >= maxBytes;
    if (shortened && selection.pagesByOffset()) {
      // The caller would add the limit to the offset, and miss rows.
      throw tooLarge("Use a smaller limit, or a cursor instead of an offset");
    }
    int size = shortened ? stored.size() - 1 : limit;
    List<P> rows = stored.stream().limit(size).map(row -> decode(row).orElseThrow()).toList();
    Optional<String> next = Optional.empty();
    if (stored.size() > size) {
      Position last =
          new Position(
              mapping.values(rows.get(size - 1), plan.sortColumns()), stored.get(size - 1).key());
      next = Optional.of(Cursors.encode(view, plan, last));
    }
    return new ViewPage<>(
        rows.stream().filter(row -> matchesExactly(plan, row)).map(this::converted).toList(), next);
  }

  private RuntimeException tooLarge(String fix) {
    return ViewFailures.invalid(
        "The rows of this query of "
            + mapping.table()
            + " exceed "
            + (RESULT_BYTES >> 20)
            + " MiB, the limit for this node's heap. "
            + fix);
  }

  private boolean matchesExactly(QueryPlan plan, P row) {
    return plan.clamped().entrySet().stream()
        .allMatch(filter -> filter.getValue().equals(mapping.fieldValue(row, filter.getKey())));
  }

  private Optional<P> decode(ViewRow row) {
    return Optional.ofNullable(row.encoded()).map(mapping::decode);
  }

  private R converted(P row) {
    R result = convert.apply(row);
    if (result == null) {
      throw new IllegalStateException(
          "The function passed to View.replacing returned null for a row of " + mapping.table());
    }
    return result;
  }
}
