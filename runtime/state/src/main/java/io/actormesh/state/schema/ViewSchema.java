package io.actormesh.state.schema;

import io.actormesh.runtime.state.view.ColumnType;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import io.actormesh.state.sql.Database;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The SQL that creates and writes the tables of views, on PostgreSQL and H2.
 *
 * <p>Both databases sort text by code point. PostgreSQL uses the collation "C". H2 compares UTF-16
 * code units, which gives another order for supplementary characters, so its indexes contain an
 * invisible column with the UTF-8 bytes of the text.
 */
public final class ViewSchema {

  /** The table that lists the versions of all views. */
  public static final String REGISTRY = "actormesh_view";

  static final Column KEY = new Column("key", "key", ColumnType.TEXT, false);

  private final boolean postgres;

  public ViewSchema(Database database) {
    this.postgres = database == Database.POSTGRESQL;
  }

  /** Returns the format of the registry row and of the tables of a view. */
  public static int format(ViewTable table) {
    return table.lists().isEmpty() ? 1 : 2;
  }

  /** Returns the names of the table of a view and of the tables of its lists. */
  public static List<String> names(ViewTable table) {
    return Stream.concat(Stream.of(table.name()), table.lists().stream().map(table::nameOf))
        .toList();
  }

  public boolean isPostgres() {
    return postgres;
  }

  /** Returns the script that creates the registry. */
  public String registry() {
    return """
    CREATE TABLE IF NOT EXISTS actormesh_view (
      consumer VARCHAR(100) NOT NULL PRIMARY KEY,
      table_name VARCHAR(63) NOT NULL,
      format INTEGER NOT NULL,
      definition VARCHAR NOT NULL,
      built BOOLEAN NOT NULL
    );
    """;
  }

  /** Returns the script that creates the table of a view and its indexes. */
  public String table(ViewTable table) {
    List<String> columns = new ArrayList<>();
    columns.add("mesh_key " + type(ColumnType.TEXT) + " NOT NULL PRIMARY KEY");
    table.columns().forEach(column -> columns.add(name(column) + " " + type(column.type())));
    columns.add("mesh_deleted BOOLEAN NOT NULL");
    columns.add("mesh_sequence_number BIGINT NOT NULL");
    columns.add("mesh_row " + type(ColumnType.BYTES));
    List<List<Column>> indexes = new ArrayList<>(List.of(List.of()));
    table.indexes().stream()
        .filter(index -> index.stream().noneMatch(Column::element))
        .forEach(indexes::add);
    return script(table.name(), columns, indexes)
        + table.lists().stream().map(list -> listTable(table, list)).collect(Collectors.joining());
  }

  /**
   * Returns the script for a table with one row per element. The foreign key extends each deletion
   * to it, whichever release deletes.
   */
  private String listTable(ViewTable table, Column list) {
    List<String> columns = new ArrayList<>();
    columns.add(
        "mesh_key "
            + type(ColumnType.TEXT)
            + " NOT NULL REFERENCES "
            + quote(table.name())
            + " ON DELETE CASCADE");
    table.columnsOf(list).forEach(column -> columns.add(name(column) + " " + type(column.type())));
    columns.add("mesh_deleted BOOLEAN DEFAULT FALSE NOT NULL");
    columns.add("PRIMARY KEY (mesh_key, " + name(list) + ")");
    return script(
        table.nameOf(list),
        columns,
        table.indexes().stream().filter(index -> index.contains(list)).toList());
  }

  private String script(String table, List<String> columns, List<List<Column>> indexes) {
    indexes.stream()
        .flatMap(index -> withKey(index).stream())
        .filter(this::hasSortColumn)
        .map(
            column ->
                String.format(
                    Locale.ROOT,
                    "%s VARBINARY INVISIBLE GENERATED ALWAYS AS (STRINGTOUTF8(%s))",
                    sortName(column),
                    name(column)))
        .distinct()
        .forEach(columns::add);
    StringBuilder script = new StringBuilder("CREATE TABLE IF NOT EXISTS ");
    script.append(quote(table)).append(" (\n  ").append(String.join(",\n  ", columns));
    script.append("\n);\n");
    for (int i = 0; i < indexes.size(); i++) {
      script.append(
          String.format(
              Locale.ROOT,
              "CREATE INDEX IF NOT EXISTS %s ON %s (%s)%s;\n",
              quote(table + "_i" + i),
              quote(table),
              order(indexes.get(i), false),
              postgres ? " WHERE NOT mesh_deleted" : ""));
    }
    return script.toString();
  }

  /**
   * Returns the column list of an index, which is also the ORDER BY clause of its scans. H2 has no
   * partial indexes, so its indexes start with {@code mesh_deleted}.
   */
  public String order(List<Column> index, boolean descending) {
    List<String> names = new ArrayList<>(postgres ? List.of() : List.of("mesh_deleted"));
    withKey(index).forEach(column -> names.add(sortName(column)));
    return orderOf(names, descending);
  }

  public String orderOf(List<String> names, boolean descending) {
    String direction = descending ? " DESC NULLS FIRST" : postgres ? "" : " NULLS LAST";
    return String.join(direction + ", ", names) + direction;
  }

  /** Returns the identifier of the column that indexes, filters and ORDER BY clauses use. */
  public String sortName(Column column) {
    return hasSortColumn(column)
        ? quote(isKey(column) ? "mesh_key_utf8" : "mesh_utf8_" + column.name())
        : name(column);
  }

  /** Returns the placeholder for a value that is compared with {@link #sortName}. */
  public String sortParameter(Column column) {
    return sortValue(column, "?");
  }

  /** Converts an expression of a column's type to the form of {@link #sortName}. */
  public String sortValue(Column column, String expression) {
    return hasSortColumn(column) ? "STRINGTOUTF8(" + expression + ")" : expression;
  }

  /** Returns a placeholder for a position in which the database cannot infer the type. */
  public String typedParameter(Column column) {
    return "CAST(? AS "
        + (column.type() == ColumnType.TEXT ? "VARCHAR" : type(column.type()))
        + ")";
  }

  /** Returns the statement whose parameters are the {@link #writtenColumns} and the key. */
  public String insert(ViewTable table) {
    return String.format(
        Locale.ROOT,
        "INSERT INTO %s (%s, mesh_key) VALUES (%s, ?)",
        quote(table.name()),
        String.join(", ", writtenColumns(table)),
        String.join(", ", placeholders(table)));
  }

  /** Returns the statement with the parameters of {@link #insert} and the old sequence number. */
  public String update(ViewTable table) {
    return String.format(
        Locale.ROOT,
        "UPDATE %s SET (%s) = (%s) WHERE mesh_key = ? AND mesh_sequence_number = ?",
        quote(table.name()),
        String.join(", ", writtenColumns(table)),
        String.join(", ", placeholders(table)));
  }

  /** Returns the columns that a write sets, except for the key. */
  public static List<String> writtenColumns(ViewTable table) {
    List<String> names = new ArrayList<>(table.columns().stream().map(ViewSchema::name).toList());
    names.addAll(List.of("mesh_deleted", "mesh_sequence_number", "mesh_row"));
    return names;
  }

  private List<String> placeholders(ViewTable table) {
    String json = postgres ? "CAST(? AS JSONB)" : "? FORMAT JSON";
    List<String> placeholders = new ArrayList<>();
    table.columns().forEach(each -> placeholders.add(each.type() == ColumnType.JSON ? json : "?"));
    placeholders.addAll(List.of("?", "?", "?"));
    return placeholders;
  }

  public static List<Column> withKey(List<Column> index) {
    List<Column> columns = new ArrayList<>(index);
    columns.add(KEY);
    return columns;
  }

  public static String name(Column column) {
    return isKey(column) ? "mesh_key" : quote(column.name());
  }

  public static String quote(String identifier) {
    return '"' + identifier.replace("\"", "\"\"") + '"';
  }

  /** Compares by identity, because a row type may have a text field that is named "key". */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isKey(Column column) {
    return column == KEY;
  }

  private boolean hasSortColumn(Column column) {
    return !postgres && column.type() == ColumnType.TEXT;
  }

  private String type(ColumnType type) {
    return switch (type) {
      case BOOLEAN, INTEGER, BIGINT, REAL, UUID, DATE -> type.name();
      case DOUBLE -> "DOUBLE PRECISION";
      // H2's NUMERIC has a fixed scale.
      case NUMERIC -> postgres ? "NUMERIC" : "DECFLOAT";
      case TEXT -> postgres ? "TEXT COLLATE \"C\"" : "VARCHAR";
      case INSTANT -> "TIMESTAMP(6) WITH TIME ZONE";
      case TIME -> "TIME(6)";
      case DATE_TIME -> "TIMESTAMP(6)";
      case BYTES -> postgres ? "BYTEA" : "VARBINARY";
      case JSON -> postgres ? "JSONB" : "JSON";
    };
  }
}
