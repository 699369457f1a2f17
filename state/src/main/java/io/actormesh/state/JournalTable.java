package io.actormesh.state;

import static java.util.Objects.requireNonNullElse;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.state.JournalRow.Value;
import io.actormesh.state.ReadAhead.Page;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stores and reads rows of a journal in PostgreSQL, each time with one round trip. Blocks. */
final class JournalTable {

  /** SQL states: a null where none may be, and a key that is there already. */
  private static final String NO_NUMBER = "23502";

  private static final String NUMBER_TAKEN = "23505";

  private record Tag(JournalRow row, String name) {}

  private final JournalSql sql;

  JournalTable(JournalSql sql) {
    this.sql = sql;
  }

  /**
   * Stores all of them or none; a single statement needs no transaction around it.
   *
   * @return how many they are
   */
  @CanIgnoreReturnValue
  int insert(Connection connection, List<JournalRow> rows) throws SQLException {
    List<Tag> tags = new ArrayList<>();
    rows.forEach(row -> row.tags().forEach(name -> tags.add(new Tag(row, name))));
    try (PreparedStatement insert =
        connection.prepareStatement(tags.isEmpty() ? sql.insert() : sql.insertTagged())) {
      Columns columns = new Columns(insert);
      columns.add("varchar", rows, JournalRow::persistenceId, new String[rows.size()]);
      columns.add("int8", rows, JournalRow::sequenceNumber, new Long[rows.size()]);
      columns.add("varchar", rows, JournalRow::writer, new String[rows.size()]);
      columns.add("int8", rows, JournalRow::timestamp, new Long[rows.size()]);
      columns.add("varchar", rows, JournalRow::adapterManifest, new String[rows.size()]);
      columns.addValues(rows, JournalRow::event);
      columns.addValues(rows, JournalRow::metadata);
      if (!tags.isEmpty()) {
        columns.add("varchar", tags, tag -> tag.row().persistenceId(), new String[tags.size()]);
        columns.add("int8", tags, tag -> tag.row().sequenceNumber(), new Long[tags.size()]);
        columns.add("varchar", tags, Tag::name, new String[tags.size()]);
      }
      insert.executeUpdate();
      return rows.size();
    } catch (SQLException failed) {
      throw explained(failed);
    }
  }

  /** Without the database's own words, which would bring the event's content into logs. */
  private static SQLException explained(SQLException failed) {
    String state = failed.getSQLState();
    return NO_NUMBER.equals(state) || NUMBER_TAKEN.equals(state)
        ? new SQLException(
            "Another actor of this key has stored events since this one recovered", state)
        : failed;
  }

  /** The first of an actor's events from one number to another, both included. */
  List<JournalRow> select(Connection connection, String id, long from, long to, long most)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql.select())) {
      select.setString(1, id);
      select.setLong(2, from);
      select.setLong(3, to);
      select.setLong(4, most);
      try (ResultSet found = select.executeQuery()) {
        return rows(id, found);
      }
    }
  }

  private static List<JournalRow> rows(String id, ResultSet found) throws SQLException {
    List<JournalRow> rows = new ArrayList<>();
    while (found.next()) {
      rows.add(
          new JournalRow(
              id,
              found.getLong(1),
              found.getString(2),
              found.getLong(3),
              requireNonNullElse(found.getString(4), ""),
              value(found, 5),
              found.getObject(8) == null ? null : value(found, 8),
              List.of()));
    }
    return rows;
  }

  private static Value value(ResultSet found, int first) throws SQLException {
    return new Value(
        found.getInt(first),
        requireNonNullElse(found.getString(first + 1), ""),
        found.getBytes(first + 2));
  }

  /**
   * The number of an actor's last event, 0 if it has stored none, and the first of its events from
   * a number to that one. The driver sends both statements at once.
   */
  Page<JournalRow> firstPage(Connection connection, String id, long from, long most)
      throws SQLException {
    try (PreparedStatement both = connection.prepareStatement(sql.highestAndSelect())) {
      both.setString(1, id);
      both.setString(2, id);
      both.setLong(3, from);
      both.setLong(4, Long.MAX_VALUE);
      both.setLong(5, most);
      both.execute();
      long highest;
      try (ResultSet found = both.getResultSet()) {
        highest = found.next() ? found.getLong(1) : 0;
      }
      both.getMoreResults();
      try (ResultSet found = both.getResultSet()) {
        List<JournalRow> rows = rows(id, found);
        // Another writer may have stored some between the two statements.
        rows.removeIf(row -> row.sequenceNumber() > highest);
        return new Page<>(from, highest, rows);
      }
    }
  }

  /** Sets the parameters of a statement in their order, each to an array. */
  private static final class Columns {

    private final PreparedStatement statement;
    private int parameter;

    Columns(PreparedStatement statement) {
      this.statement = statement;
    }

    <R, T> void add(String type, List<R> rows, Function<R, @Nullable T> column, @Nullable T[] array)
        throws SQLException {
      for (int at = 0; at < array.length; at++) {
        array[at] = column.apply(rows.get(at));
      }
      statement.setArray(++parameter, statement.getConnection().createArrayOf(type, array));
    }

    void addValues(List<JournalRow> rows, Function<JournalRow, @Nullable Value> value)
        throws SQLException {
      List<Value> values = rows.stream().map(value).toList();
      add("int4", values, one -> one == null ? null : one.serializer(), new Integer[rows.size()]);
      add("varchar", values, one -> one == null ? null : one.manifest(), new String[rows.size()]);
      add("bytea", values, one -> one == null ? null : one.bytes(), new byte[rows.size()][]);
    }
  }
}
