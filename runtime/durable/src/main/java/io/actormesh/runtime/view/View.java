package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.state.view.ViewTable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a view, which folds the events of each key of an event-sourced service into one
 * row of an SQL table. Each event is applied exactly once, in the order of its key. Pass the
 * definition to {@code MeshNodeBuilder.view}, and query it with {@code ServiceClients.view}.
 * Immutable.
 *
 * <pre>{@code
 * static final View<OrderRow> ORDERS =
 *     View.of("orders", 1, Orders.CONTRACT, OrderRow.class)
 *         .fold(OrderEvent.class, OrderRow::after)
 *         .index("customer", "placedAt");
 * }</pre>
 *
 * <p>Increase the version whenever the row type, an index or the result of a fold changes. Each
 * version has its own table, which is built from the first event.
 *
 * <p>The table's columns, and thus filters and sorting, have a precision of microseconds. An empty
 * {@code Optional} is NULL. Filters are otherwise exact, but SQL clients and sorting see these
 * substitutes:
 *
 * <ul>
 *   <li>NUL and unpaired surrogates become U+FFFD, and indexed text is shortened to 1,500 bytes for
 *       each index. A hash is appended in both cases.
 *   <li>Dates before the year 1 or after 9999 become the nearest date outside that range. A page
 *       that filters on such a date can be short. Such a date is refused in {@code whereIn}, and in
 *       a {@code where} with a count, an offset or {@code distinct}.
 * </ul>
 *
 * <p>Each indexed list has a table with one row for each element that is not null, such as {@code
 * actormesh_view_orders_v1_l0}, numbered in the order of the field names. Its elements are
 * shortened to 300 bytes.
 *
 * <p>The table has a column in snake case for each field of the row. {@code mesh_row} holds the
 * exact record, and {@code mesh_sequence_number} identifies the last applied event. On PostgreSQL,
 * the fields have these types:
 *
 * <ul>
 *   <li>Booleans, numbers and UUIDs are {@code boolean}, {@code integer}, {@code bigint}, {@code
 *       real}, {@code double precision} and {@code uuid}.
 *   <li>{@code BigDecimal}, {@code BigInteger} and {@code Duration}, in seconds, are {@code
 *       numeric}.
 *   <li>{@code Instant}, {@code OffsetDateTime} and {@code ZonedDateTime} are {@code timestamptz}.
 *   <li>{@code LocalDate}, {@code LocalTime} and {@code LocalDateTime} are {@code date}, {@code
 *       time} and {@code timestamp}.
 *   <li>Strings, enums and other scalars are {@code text}.
 *   <li>{@code byte[]} is {@code bytea}. Records, collections and maps are {@code jsonb}.
 *   <li>An {@code Optional} has the type of its value.
 * </ul>
 *
 * @param <R> the row type
 */
public final class View<R> {

  /** The previous version of a view, and the conversion of its rows. */
  record Predecessor<P, R>(View<P> view, Function<? super P, ? extends R> convert) {}

  private final RowMapping<R> mapping;
  private final List<Fold<R, ?>> folds;
  private final @Nullable Predecessor<?, R> predecessor;
  private final @Nullable BiFunction<String, Object, Optional<R>> initialRow;

  private View(
      RowMapping<R> mapping,
      List<Fold<R, ?>> folds,
      @Nullable Predecessor<?, R> predecessor,
      @Nullable BiFunction<String, Object, Optional<R>> initialRow) {
    this.initialRow = initialRow;
    this.mapping = mapping;
    this.folds = folds;
    this.predecessor = predecessor;
  }

  /**
   * Returns a view without folds and indexes.
   *
   * @param name a name of at most 32 characters that is unique in the database, such as {@code
   *     open-orders}
   * @param version the version, from 1 to 9,999
   * @param source the keyed, event-sourced service whose events are folded
   * @param rowType a record, whose components become the columns of the table
   * @throws IllegalArgumentException if the name, the version or the row type is invalid
   */
  public static <R> View<R> of(
      String name, int version, ServiceContract<?> source, Class<R> rowType) {
    return new View<>(RowMapping.of(name, version, source, rowType), List.of(), null, null);
  }

  /**
   * Returns a copy that applies a function to the events of a type and its subtypes. The first fold
   * whose type matches an event is used. An event that matches no fold leaves the row unchanged.
   *
   * @param fold receives the key's row, or empty if it has none, and returns the new row, or empty
   *     to delete the row. It may be called more than once for an event, so it must have no side
   *     effects, and must not block. If it throws, the event is retried, and only the later events
   *     of the same key wait for it
   * @throws IllegalArgumentException if an earlier fold already matches all events of the type
   */
  public <E> View<R> fold(Class<E> type, BiFunction<Optional<R>, Event<E>, Optional<R>> fold) {
    for (Fold<R, ?> earlier : folds) {
      if (earlier.type().isAssignableFrom(type)) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The fold for %s in %s would never run, because the earlier fold for %s matches the"
                    + " same events. Remove one of them, or declare the subtype first",
                type.getSimpleName(),
                this,
                earlier.type().getSimpleName()));
      }
    }
    Fold<R, ?> added = new Fold<>(type, requireNonNull(fold, "fold"));
    return new View<>(
        mapping,
        Stream.<Fold<R, ?>>concat(folds.stream(), Stream.of(added)).toList(),
        predecessor,
        initialRow);
  }

  /**
   * Returns a copy with an additional index. An index serves the queries that filter on its first
   * fields, and that are either unordered or ordered by its next field. One of the fields may be a
   * list or a set of scalars.
   *
   * @param fields the names of 1 to 8 components of the row type
   * @throws IllegalArgumentException if a field does not exist, is repeated, or is a nested value
   *     or a byte array
   */
  public View<R> index(String... fields) {
    return new View<>(mapping.withIndex(List.of(fields)), folds, predecessor, initialRow);
  }

  /**
   * Returns a copy of this view that replaces an earlier version without downtime. A node that
   * declares the returned view updates both versions, and answers queries from the earlier version
   * until the new version is ready. Nodes then switch to the new version within 2 s. Cursors remain
   * valid if the index has the same fields in both versions.
   *
   * @param convert converts a row of the earlier version
   * @throws IllegalArgumentException if {@code previous} has another name or source, or its version
   *     is not lower, or this method has already been called
   */
  public <P> View<R> replacing(View<P> previous, Function<? super P, ? extends R> convert) {
    if (!previous.name().equals(name())
        || !previous.table().service().equals(table().service())
        || previous.version() >= version()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "previous: %s of %s (expected: view %s of %s with a version below %s)",
              previous,
              previous.table().service(),
              name(),
              table().service(),
              version()));
    }
    if (predecessor != null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The %s already replaces version %s. Call replacing only once for each version",
              this,
              predecessor.view().version()));
    }
    return new View<>(
        mapping,
        folds,
        new Predecessor<>(previous, requireNonNull(convert, "convert")),
        initialRow);
  }

  /**
   * Returns a copy that can be built although entities have deleted their first events. The row of
   * such a key starts from its latest snapshot, and the later events are folded into it. Adding
   * this method to a view requires a new version. A starting node warns if a source that deletes
   * events has a view without it.
   *
   * @param type the type of the entity's state, as its snapshots store it
   * @param toRow receives the key and the state, and returns the row, or empty if there is none
   */
  public <S> View<R> fromSnapshot(Class<S> type, BiFunction<String, S, Optional<R>> toRow) {
    requireNonNull(type, "type");
    requireNonNull(toRow, "toRow");
    if (initialRow != null) {
      throw new IllegalArgumentException(
          "The " + this + " already starts from snapshots. Call fromSnapshot only once");
    }
    return new View<>(
        mapping.fromSnapshots(),
        folds,
        predecessor,
        (key, state) ->
            requireNonNull(
                toRow.apply(key, type.cast(state)),
                "The function passed to View.fromSnapshot returned null (expected: an Optional)"));
  }

  /** Returns the name of the view. */
  public String name() {
    return table().view();
  }

  /** Returns the version of the view. */
  public int version() {
    return table().version();
  }

  /**
   * Returns the layout of the view's table.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ViewTable table() {
    return mapping.table();
  }

  /**
   * Returns this view, followed by the versions that it replaces.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<View<?>> versions() {
    List<View<?>> earlier = predecessor == null ? List.of() : predecessor.view().versions();
    return Stream.<View<?>>concat(Stream.of(this), earlier.stream()).toList();
  }

  /**
   * Returns the event types of the folds.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<Class<?>> eventTypes() {
    return folds.stream().<Class<?>>map(Fold::type).toList();
  }

  RowMapping<R> mapping() {
    return mapping;
  }

  @Nullable Predecessor<?, R> predecessor() {
    return predecessor;
  }

  Optional<R> initialRow(String key, Object state) {
    return requireNonNull(initialRow).apply(key, state);
  }

  /** Returns the row after an event. */
  Optional<R> apply(Optional<R> row, Event<Object> event) {
    for (Fold<R, ?> fold : folds) {
      if (fold.type().isInstance(event.value())) {
        return fold.apply(row, event);
      }
    }
    return row;
  }

  @Override
  public String toString() {
    return table().toString();
  }
}
