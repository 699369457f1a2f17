package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.view.ColumnType;
import io.actormesh.runtime.state.view.RowContent;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The mapping between a row type and its table.
 *
 * <p>A row is stored twice: as typed columns for indexes and SQL clients, and in the encoding of
 * stored events. Folds and queries read the encoded form, because the columns lose nanoseconds,
 * time zones and, on H2, the scale of decimals. A fold would otherwise give different results
 * depending on how its events are batched.
 */
record RowMapping<R>(
    Class<R> type,
    CompositeShape shape,
    StoredCodec codec,
    List<RowField> fields,
    ViewTable table) {

  private static final int MAX_ROW_BYTES = ViewStore.MAX_ROW_BYTES;
  private static final int MAX_INDEX_FIELDS = 8;

  /** PostgreSQL limits an index entry to 2,704 bytes, of which the key may take 600. */
  private static final int MAX_INDEXED_BYTES = 2000;

  static <R> RowMapping<R> of(String name, int version, ServiceContract<?> source, Class<R> type) {
    String service = source.name();
    Shape rowShape = StoredType.of(service, List.of(type), source.conversions()).get(0).shape();
    if (!(rowShape instanceof CompositeShape shape) || shape.isWrapper() || type.isEnum()) {
      throw new IllegalArgumentException(
          "rowType: " + type.getName() + " (expected: a record, whose components become columns)");
    }
    RoundTripWarnings.log(shape);
    List<RowField> fields = shape.components().stream().map(RowField::of).toList();
    List<Column> columns = fields.stream().map(RowField::column).toList();
    Map<String, String> fieldsByColumn = new HashMap<>();
    for (Column column : columns) {
      String other = fieldsByColumn.put(column.name(), column.field());
      if (other != null) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The fields %s and %s of %s would both become the column %s. Rename one of them",
                other,
                column.field(),
                type.getSimpleName(),
                column.name()));
      }
    }
    ViewTable table =
        new ViewTable(name, version, service, Shapes.schema(shape), columns, List.of(), false);
    return new RowMapping<>(type, shape, new StoredCodec(shape), fields, table);
  }

  RowMapping<R> withIndex(List<String> names) {
    if (names.isEmpty()
        || names.size() > MAX_INDEX_FIELDS
        || new HashSet<>(names).size() < names.size()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "index of %s: %s (expected: 1 to %s different fields)",
              table,
              names,
              MAX_INDEX_FIELDS));
    }
    List<Column> index = names.stream().map(name -> indexableField(name).column()).toList();
    if (index.stream().filter(Column::element).count() > 1) {
      throw new IllegalArgumentException(
          "index of "
              + table
              + ": "
              + names
              + " (expected: at most one list). Give each list its own index");
    }
    List<List<Column>> indexes = new ArrayList<>(table.indexes());
    if (!indexes.contains(index)) {
      indexes.add(index);
    }
    return with(indexes, table.fromSnapshots());
  }

  RowMapping<R> fromSnapshots() {
    return with(table.indexes(), true);
  }

  private RowMapping<R> with(List<List<Column>> indexes, boolean fromSnapshots) {
    return new RowMapping<>(
        type,
        shape,
        codec,
        fields,
        new ViewTable(
            table.view(),
            table.version(),
            table.service(),
            table.rowSchema(),
            table.columns(),
            indexes,
            fromSnapshots));
  }

  /**
   * Returns the field with the given name, or that of its elements if it is a list.
   *
   * @throws IllegalArgumentException if there is no such field, or if it cannot be indexed
   */
  RowField indexableField(String name) {
    for (RowField field : fields) {
      if (field.column().field().equals(name)) {
        if (field.elements() != null) {
          return field.elements();
        }
        if (!field.column().type().indexable()) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "The field %s of %s is a nested value or a byte array, which cannot be indexed,"
                      + " filtered or sorted. Add a scalar field or a list of scalars to %s",
                  name,
                  table,
                  type.getSimpleName()));
        }
        return field;
      }
    }
    throw new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "The %s has no field '%s' (expected: one of %s)",
            table,
            name,
            table.columns().stream().map(Column::field).toList()));
  }

  /**
   * Returns the stored form of a row.
   *
   * @throws RuntimeException if a database cannot store or index the row; the message names the
   *     field
   */
  RowContent encode(R row) {
    List<@Nullable Object> values = values(row, table.columns());
    table.indexes().forEach(index -> requireIndexable(index, values));
    byte[] bytes = codec.encode(row);
    if (bytes.length > MAX_ROW_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The row has %s bytes (expected: at most %s). Change the fold to keep less data",
              bytes.length,
              MAX_ROW_BYTES));
    }
    // A row that cannot be decoded would fail every query that selects it.
    var unused = codec.decode(bytes);
    return new RowContent(ByteString.fromArrayUnsafe(bytes), values);
  }

  /** Returns the values that a row has in the given columns. */
  List<@Nullable Object> values(R row, List<Column> columns) {
    List<@Nullable Object> values = new ArrayList<>(columns.size());
    for (Column column : columns) {
      values.add(IndexedText.fit(table, column, each -> columnValue(row, each)));
    }
    return values;
  }

  private @Nullable Object columnValue(R row, Column column) {
    int position = table.columns().indexOf(column);
    return fields.get(position).toColumn(shape.value(row, position));
  }

  /** Returns the exact value of a row's field, without {@code Optional}. */
  @Nullable Object fieldValue(R row, Column column) {
    return RowField.unwrap(shape.value(row, table.columns().indexOf(column)));
  }

  /** Returns the elements of a row's list by their column values, without nulls and duplicates. */
  Map<Object, Object> elements(R row, Column list) {
    RowField field = indexableField(list.field());
    Column whole = new Column(list.field(), list.name(), ColumnType.JSON, false);
    Map<Object, Object> elements = new LinkedHashMap<>();
    if (fieldValue(row, whole) instanceof Collection<?> items) {
      items.stream()
          .filter(Objects::nonNull)
          .forEach(item -> elements.putIfAbsent(requireNonNull(field.toColumn(item)), item));
    }
    return elements;
  }

  R decode(ByteString bytes) {
    return type.cast(codec.decode(bytes.toArrayUnsafe(), Drift.allowingUnknownFields()));
  }

  private void requireIndexable(List<Column> index, List<@Nullable Object> values) {
    int total = 0;
    int largest = 0;
    String largestField = "";
    for (Column column : index) {
      Object value = column.element() ? null : values.get(table.columns().indexOf(column));
      int bytes =
          column.element()
              ? IndexedText.ELEMENT_BYTES
              : value == null ? 0 : ColumnValues.indexBytes(value);
      total += bytes;
      if (bytes > largest) {
        largest = bytes;
        largestField = column.field();
      }
    }
    if (total > MAX_INDEXED_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The field %s has %s bytes, which is too long for the index %s (expected: at most %s"
                  + " bytes for all fields of an index). Change the fold to shorten the value",
              largestField,
              largest,
              index.stream().map(Column::field).toList(),
              MAX_INDEXED_BYTES));
    }
  }
}
