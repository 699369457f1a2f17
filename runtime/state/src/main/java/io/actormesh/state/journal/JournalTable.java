package io.actormesh.state.journal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.state.journal.BatchingJournal.Insert;
import io.actormesh.state.journal.ReadAhead.Page;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Access to the journal table in PostgreSQL. Each method blocks for one round trip to the database.
 */
final class JournalTable {

  /** A request for an actor's events, starting at a sequence number. */
  record Recovery(String persistenceId, long from) {}

  private record Tag(JournalRow row, String name) {}

  private record Combination(String insert, List<ExtraRow.Statement> extras) {}

  /** The highest sequence number of an actor whose last write has not ended in the database. */
  static final long WRITE_OPEN = -1;

  private final JournalSql sql;
  private final Map<Combination, String> combinations = new ConcurrentHashMap<>();
  private final UnaryOperator<SQLException> explain;

  /**
   * Creates the table's accessor.
   *
   * @param explain replaces a constraint violation, whose message would leak the event's content
   *     into logs
   */
  JournalTable(JournalSql sql, UnaryOperator<SQLException> explain) {
    this.sql = sql;
    this.explain = explain;
  }

  /**
   * Inserts the events atomically. This takes a single statement, so no explicit transaction is
   * needed.
   *
   * @return the number of inserted events
   */
  @CanIgnoreReturnValue
  int insert(Connection connection, List<Insert> events) throws SQLException {
    List<JournalRow> rows = events.stream().map(Insert::row).toList();
    List<Tag> tags = new ArrayList<>();
    rows.forEach(row -> row.tags().forEach(name -> tags.add(new Tag(row, name))));
    Map<ExtraRow.Statement, List<ExtraRow>> extras = new LinkedHashMap<>();
    for (Insert event : events) {
      for (ExtraRow extra : event.extraRows()) {
        extras.computeIfAbsent(extra.statement(), first -> new ArrayList<>()).add(extra);
      }
    }
    boolean single =
        rows.size() == 1
            && tags.isEmpty()
            && extras.values().stream().allMatch(each -> each.size() == 1);
    String statement =
        single ? sql.insertOne() : tags.isEmpty() ? sql.insert() : sql.insertTagged();
    try (PreparedStatement insert =
        connection.prepareStatement(
            extras.isEmpty() ? statement : combined(statement, extras.keySet(), single))) {
      Columns columns = new Columns(insert, single);
      for (List<ExtraRow> extraRows : extras.values()) {
        columns.addExtraRows(extraRows);
      }
      columns.addEvents(rows);
      Set<String> checked = new HashSet<>();
      columns.add(
          "int8",
          events,
          event -> checked.add(event.row().persistenceId()) ? event.expectedHighest() : null,
          new Long[rows.size()]);
      if (!tags.isEmpty()) {
        columns.add("varchar", tags, tag -> tag.row().persistenceId(), new String[tags.size()]);
        columns.add("int8", tags, tag -> tag.row().sequenceNumber(), new Long[tags.size()]);
        columns.add("varchar", tags, Tag::name, new String[tags.size()]);
      }
      insert.executeUpdate();
      return rows.size();
    } catch (SQLException e) {
      throw SqlErrors.violatesConstraint(e) ? explain.apply(e) : e;
    }
  }

  /** Inserts the first events of several entities, and returns whether each entity was new. */
  static List<Boolean> insertIfNew(
      Connection connection, JournalSql.IfNew sql, List<List<Insert>> writes) throws SQLException {
    List<JournalRow> rows = writes.stream().flatMap(List::stream).map(Insert::row).toList();
    List<String> ids = writes.stream().map(write -> write.get(0).row().persistenceId()).toList();
    boolean single = rows.size() == 1;
    try (PreparedStatement insert =
        connection.prepareStatement(single ? sql.insertOne() : sql.insert())) {
      Columns columns = new Columns(insert, single);
      columns.addEvents(rows);
      // The statement's condition replaces the check of the expected sequence number.
      columns.add("int8", rows, row -> null, new Long[rows.size()]);
      columns.add("varchar", ids, id -> id, new String[ids.size()]);
      Set<String> inserted = new HashSet<>(Jdbc.rows(insert, row -> row.getString(1)));
      return ids.stream().map(inserted::contains).toList();
    }
  }

  private String combined(String insert, Set<ExtraRow.Statement> extras, boolean single) {
    return combinations.computeIfAbsent(
        new Combination(insert, List.copyOf(extras)),
        any -> JournalSql.withExtraRows(insert, extras, single));
  }

  /**
   * Returns a page for each recovery: at most {@code maxRows} events, which end at {@link
   * PacedReplays#FIRST_PAGE_BYTES}, and the actor's highest sequence number, which is 0 if it has
   * stored no event.
   */
  List<Page<JournalRow>> firstPages(Connection connection, List<Recovery> recoveries, long maxRows)
      throws SQLException {
    int count = recoveries.size();
    Set<Integer> open;
    long[] highest = new long[count];
    List<List<JournalRow>> rows = new ArrayList<>();
    recoveries.forEach(recovery -> rows.add(new ArrayList<>()));
    try (PreparedStatement select = connection.prepareStatement(sql.selectFirstPages())) {
      Columns columns = new Columns(select, false);
      columns.add("varchar", recoveries, Recovery::persistenceId, new String[count]);
      columns.add("varchar", recoveries, Recovery::persistenceId, new String[count]);

      columns.add("int8", recoveries, Recovery::from, new Long[count]);
      select.setLong(4, maxRows);
      open = openWrites(select);
      try (ResultSet resultSet = select.getResultSet()) {
        while (resultSet.next()) {
          int index = resultSet.getInt("place") - 1;
          highest[index] = resultSet.getLong("highest");
          if (resultSet.getObject(1) != null) {
            rows.get(index).add(EventPages.toRow(recoveries.get(index).persistenceId(), resultSet));
          }
        }
      }
    }
    List<Page<JournalRow>> pages = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      // The rows are sorted here because the join returns them in no particular order, and sorting
      // in the database would copy all payloads.
      rows.get(i).sort(Comparator.comparingLong(JournalRow::sequenceNumber));
      pages.add(
          new Page<>(
              recoveries.get(i).from(), open.contains(i) ? WRITE_OPEN : highest[i], rows.get(i)));
    }
    return pages;
  }

  /**
   * Runs {@link JournalSql#SELECT_OPEN_WRITES} and the query after it, and advances to the latter's
   * result.
   */
  static Set<Integer> openWrites(PreparedStatement select) throws SQLException {
    Set<Integer> indexes = new HashSet<>();
    select.execute();
    try (ResultSet places = select.getResultSet()) {
      while (places.next()) {
        indexes.add(places.getInt(1) - 1);
      }
    }
    select.getMoreResults();
    return indexes;
  }

  /**
   * A binder that sets the parameters of a statement in order, each to an array of column values.
   */
  private static final class Columns {

    private final PreparedStatement statement;
    private final boolean single;
    private int parameter;

    /** Creates a binder, which sets values instead of arrays if there is only a single row. */
    Columns(PreparedStatement statement, boolean single) {
      this.single = single;
      this.statement = statement;
    }

    <R, T> void add(String type, List<R> rows, Function<R, @Nullable T> column, @Nullable T[] array)
        throws SQLException {
      if (single) {
        statement.setObject(++parameter, column.apply(rows.get(0)), sqlType(array));
        return;
      }
      for (int i = 0; i < array.length; i++) {
        array[i] = column.apply(rows.get(i));
      }
      statement.setArray(++parameter, statement.getConnection().createArrayOf(type, array));
    }

    /** A null needs a type too, because the driver prepares again if a parameter's type changes. */
    private static int sqlType(@Nullable Object[] array) {
      if (array instanceof String[]) {
        return Types.VARCHAR;
      }
      if (array instanceof byte[][]) {
        return Types.BINARY;
      }
      return array instanceof Long[] ? Types.BIGINT : Types.INTEGER;
    }

    void addExtraRows(List<ExtraRow> rows) throws SQLException {
      int size = rows.size();
      for (int i = 0; i < rows.get(0).values().size(); i++) {
        int column = i;
        Object sample = rows.get(0).values().get(column);
        if (sample instanceof byte[]) {
          add("bytea", rows, row -> (byte[]) row.values().get(column), new byte[size][]);
        } else if (sample instanceof Long) {
          add("int8", rows, row -> (Long) row.values().get(column), new Long[size]);
        } else if (sample instanceof Integer) {
          add("int4", rows, row -> (Integer) row.values().get(column), new Integer[size]);
        } else {
          add("varchar", rows, row -> (String) row.values().get(column), new String[size]);
        }
      }
    }

    void addEvents(List<JournalRow> rows) throws SQLException {
      add("varchar", rows, JournalRow::persistenceId, new String[rows.size()]);
      add("int8", rows, JournalRow::sequenceNumber, new Long[rows.size()]);
      add("varchar", rows, JournalRow::writer, new String[rows.size()]);
      add("int8", rows, JournalRow::timestamp, new Long[rows.size()]);
      add("varchar", rows, JournalRow::adapterManifest, new String[rows.size()]);
      addValues(rows, JournalRow::event);
      addValues(rows, JournalRow::metadata);
    }

    private void addValues(List<JournalRow> rows, Function<JournalRow, @Nullable Value> value)
        throws SQLException {
      List<Value> values = rows.stream().map(value).toList();
      add("int4", values, v -> v == null ? null : v.serializer(), new Integer[rows.size()]);
      add("varchar", values, v -> v == null ? null : v.manifest(), new String[rows.size()]);
      add("bytea", values, v -> v == null ? null : v.bytes(), new byte[rows.size()][]);
    }
  }
}
