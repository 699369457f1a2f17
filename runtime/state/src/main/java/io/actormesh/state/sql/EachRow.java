package io.actormesh.state.sql;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A statement that runs once for each array of arguments, with the parameters of {@link
 * NumberedSql}. PostgreSQL runs the whole batch as one statement. A lateral subquery keeps it from
 * planning a join, whose method would depend on the statistics. All methods block.
 */
public final class EachRow {

  /** A result, with the index of its arguments. */
  public record Result<T>(int index, T value) {}

  private static final String PARAMETER = "\\?(\\d+)";

  private final List<String> types;
  private final NumberedSql single;
  private final @Nullable String batched;

  private EachRow(Database database, String types, String single, String batched) {
    this.types = List.of(types.split(" ", -1));
    String typed = single;
    List<String> arrays = new ArrayList<>();
    StringBuilder names = new StringBuilder();
    for (int i = 1; i <= this.types.size(); i++) {
      String type = this.types.get(i - 1);
      typed = typed.replaceAll("\\?" + i + "\\b", "CAST($0 AS " + type + ")");
      arrays.add(SqlTemplate.expandArrays("[" + type + "]"));
      names.append("a").append(i).append(", ");
    }
    String batch =
        "unnest(" + String.join(", ", arrays) + ") WITH ORDINALITY k(" + names + "place)";
    this.single = new NumberedSql(typed);
    this.batched =
        database == Database.POSTGRESQL
            ? batched.replaceAll(PARAMETER, "k.a$1").replace("@batch", batch)
            : null;
  }

  /**
   * Returns a query, which must have a limit.
   *
   * @param types the SQL types of the parameters, separated by spaces
   */
  public static EachRow query(Database database, String types, String sql) {
    return new EachRow(
        database, types, sql, "SELECT q.*, k.place FROM @batch, LATERAL (" + sql + ") q");
  }

  /** Returns a change of one pending row, which is a deletion if {@code set} is null. */
  public static EachRow change(
      Database database, String types, @Nullable String set, String where) {
    return change(database, "actormesh_pending", types, set, where);
  }

  /** Returns a change of one row of a table, which is a deletion if {@code set} is null. */
  public static EachRow change(
      Database database, String table, String types, @Nullable String set, String where) {
    String action = set == null ? "DELETE FROM " + table : "UPDATE " + table + " SET " + set;
    return new EachRow(
        database,
        types,
        action + " WHERE " + where,
        (action + (set == null ? " USING" : " FROM"))
            + (" @batch, LATERAL (SELECT ctid AS address FROM " + table)
            + (" WHERE " + where + " LIMIT 1 FOR UPDATE SKIP LOCKED) r")
            + " WHERE ctid = r.address RETURNING k.place");
  }

  /** Returns the results in the order of their arguments. */
  public <T> List<Result<T>> read(
      Connection connection, List<Object[]> rows, Jdbc.RowReader<T> reader) throws SQLException {
    if (batched != null && !rows.isEmpty()) {
      return Jdbc.query(
          connection,
          batched,
          row -> new Result<>(row.getInt("place") - 1, reader.read(row)),
          IntStream.range(0, types.size()).mapToObj(i -> column(rows, i)).toArray());
    }
    List<Result<T>> results = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      for (T value : Jdbc.query(connection, single.text(), reader, single.arguments(rows.get(i)))) {
        results.add(new Result<>(i, value));
      }
    }
    return results;
  }

  /**
   * Runs the change, and returns the indexes of the arguments that have matched a row. PostgreSQL
   * skips a row that another transaction is changing, so this method cannot cause a deadlock.
   */
  @CanIgnoreReturnValue
  public BitSet tryChange(Connection connection, List<Object[]> rows) throws SQLException {
    BitSet changed = new BitSet();
    if (batched == null) {
      changeOthers(connection, rows, changed);
    } else {
      read(connection, rows, row -> true).forEach(result -> changed.set(result.index()));
    }
    return changed;
  }

  /** Acts like {@link #tryChange}, but waits for other transactions. */
  public BitSet change(Connection connection, List<Object[]> rows) throws SQLException {
    BitSet changed = batched == null ? new BitSet() : tryChange(connection, rows);
    changeOthers(connection, rows, changed);
    return changed;
  }

  private void changeOthers(Connection connection, List<Object[]> rows, BitSet changed)
      throws SQLException {
    for (int i = changed.nextClearBit(0); i < rows.size(); i = changed.nextClearBit(i + 1)) {
      changed.set(i, Jdbc.update(connection, single.text(), single.arguments(rows.get(i))) > 0);
    }
  }

  private Object column(List<Object[]> rows, int index) {
    Stream<Object> values = rows.stream().map(row -> row[index]);
    return switch (types.get(index)) {
      case "varchar" -> values.toArray(String[]::new);
      case "boolean" -> values.toArray(Boolean[]::new);
      case "int" -> values.mapToInt(value -> (Integer) value).toArray();
      default -> values.mapToLong(value -> (Long) value).toArray();
    };
  }
}
