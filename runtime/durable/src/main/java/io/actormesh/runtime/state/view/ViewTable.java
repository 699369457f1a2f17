package io.actormesh.runtime.state.view;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of the table of one version of a view. The constructors validate every name that
 * becomes an SQL identifier.
 *
 * @param service the service whose events are folded
 * @param rowSchema the canonical schema text of the row type, including its nested types
 * @param columns the columns for the components of the row type
 * @param indexes the columns of each index
 * @param fromSnapshots whether the row of a key without its first events starts from a snapshot
 */
public record ViewTable(
    String view,
    int version,
    String service,
    String rowSchema,
    List<Column> columns,
    List<List<Column>> indexes,
    boolean fromSnapshots) {

  /** The prefix of the names of the consumers that maintain views. */
  public static final String CONSUMER_PREFIX = "view:";

  private static final Pattern NAME = Pattern.compile("(?=.{1,32}$)[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final int MAX_VERSION = 9999;

  /**
   * The column for a component of the row type.
   *
   * @param field the name of the component
   * @param name the name of the column
   * @param element whether this is the column for the elements of a list, which only the list's own
   *     table has
   */
  public record Column(String field, String name, ColumnType type, boolean element) {

    private static final Pattern NAME = Pattern.compile("(?!mesh_)[a-z][a-z0-9_]{0,49}");

    public Column {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The field '%s' would become the column '%s' (expected: an ASCII letter followed by"
                    + " at most 49 ASCII letters, digits and underscores, without the prefix"
                    + " mesh_). Rename the field",
                field,
                name));
      }
    }
  }

  public ViewTable {
    if (!NAME.matcher(view).matches()) {
      throw new IllegalArgumentException(
          "name: '"
              + view
              + "' (expected: at most 32 lowercase letters, digits and single hyphens, starting"
              + " with a letter, such as open-orders)");
    }
    if (version < 1 || version > MAX_VERSION) {
      throw new IllegalArgumentException(
          "version: " + version + " (expected: 1 to " + MAX_VERSION + ")");
    }
    columns = List.copyOf(columns);
    indexes = List.copyOf(indexes);
  }

  /** Returns the name of the table, such as {@code actormesh_view_open_orders_v1}. */
  public String name() {
    return "actormesh_view_" + view.replace('-', '_') + "_v" + version;
  }

  /** Returns the element columns of the indexed lists, each of which has its own table. */
  public List<Column> lists() {
    return indexes.stream()
        .flatMap(List::stream)
        .filter(Column::element)
        .distinct()
        .sorted(Comparator.comparing(Column::field))
        .toList();
  }

  /** Returns the name of the table of an indexed list. */
  public String nameOf(Column list) {
    return listTable(name(), lists().indexOf(list));
  }

  /** Returns the name of the table of the list with the given position. */
  public static String listTable(String table, int position) {
    return table + "_l" + position;
  }

  /**
   * Returns the columns of a list's table: the element, followed by the other columns of its
   * indexes.
   */
  public List<Column> columnsOf(Column list) {
    return Stream.concat(
            Stream.of(list),
            indexes.stream().filter(index -> index.contains(list)).flatMap(List::stream))
        .distinct()
        .toList();
  }

  /** Returns the name of the consumer that maintains the table, such as {@code view:orders:1}. */
  public String consumer() {
    return CONSUMER_PREFIX + view + ":" + version;
  }

  /**
   * Returns a description of everything that must not change within a version. The order in which
   * fields and indexes are declared does not affect it.
   */
  public String definition() {
    return "source "
        + service
        + ", row "
        + rowSchema
        + (fromSnapshots ? ", from snapshots" : "")
        + indexes.stream()
            .map(index -> index.stream().map(Column::field).collect(Collectors.joining(", ")))
            .sorted()
            .map(fields -> ", index (" + fields + ")")
            .collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return "view " + view + " version " + version;
  }
}
