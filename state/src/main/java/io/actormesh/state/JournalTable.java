package io.actormesh.state;

import static java.util.Objects.requireNonNullElse;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.state.JournalRow.Value;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stores and reads rows of a journal in PostgreSQL, each time with one statement. Blocks. */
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
      List<JournalRow> rows = new ArrayList<>();
      try (ResultSet found = select.executeQuery()) {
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
      }
      return rows;
    }
  }

  private static Value value(ResultSet found, int first) throws SQLException {
    return new Value(
        found.getInt(first),
        requireNonNullElse(found.getString(first + 1), ""),
        found.getBytes(first + 2));
  }

  /** The number of an actor's last event; 0 if it has stored none. */
  long highest(Connection connection, String id) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql.highest())) {
      select.setString(1, id);
      try (ResultSet found = select.executeQuery()) {
        return found.next() ? found.getLong(1) : 0;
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
