package io.actormesh.state.reminder;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The statements that reschedule or delete reminders, unless they have changed since a read. */
public final class ReminderChanges {

  /**
   * A change of a reminder.
   *
   * @param next the rescheduled reminder, or null to delete the reminder
   */
  public record Change(StoredReminder read, @Nullable StoredReminder next) {

    Object[] values() {
      StoredReminder target = next == null ? read : next;
      return new Object[] {
        read.service(),
        read.key(),
        read.name(),
        read.dueMillis(),
        read.tryMillis(),
        read.everyMillis(),
        target.dueMillis(),
        target.everyMillis(),
        target.tryMillis(),
        target.failures()
      };
    }
  }

  private static final String TYPES =
      "varchar varchar varchar bigint bigint bigint bigint bigint bigint int";

  /** The addition excludes the index on {@code next_try}, in which many reminders can be equal. */
  private static final String UNCHANGED =
      " AND actor_key = ?2 AND name = ?3 AND due = ?4 AND next_try + 0 = ?5 AND every = ?6";

  private static final String SET = "due = ?7, every = ?8, next_try = ?9, failures = ?10";

  private final NumberedSql delete;
  private final NumberedSql update;
  private final EachRow deleteAll;
  private final EachRow updateAll;

  public ReminderChanges(Database database) {
    String where = ReminderTable.ofServiceByKey(database).replace("?", "?1") + UNCHANGED;
    String condition = where.substring(" WHERE ".length());
    delete = new NumberedSql("DELETE FROM " + Schema.REMINDERS + where);
    update = new NumberedSql("UPDATE " + Schema.REMINDERS + " SET " + SET + where);
    deleteAll = EachRow.change(database, Schema.REMINDERS, TYPES, null, condition);
    updateAll = EachRow.change(database, Schema.REMINDERS, TYPES, SET, condition);
  }

  /** Applies changes. Only PostgreSQL supports more than one. Blocks. */
  public void apply(Connection connection, List<Change> changes) throws SQLException {
    apply(connection, changes.stream().filter(it -> it.next() == null).toList(), deleteAll, delete);
    apply(connection, changes.stream().filter(it -> it.next() != null).toList(), updateAll, update);
  }

  private static void apply(
      Connection connection, List<Change> changes, EachRow all, NumberedSql single)
      throws SQLException {
    List<Object[]> rows = changes.stream().map(Change::values).toList();
    BitSet changed = rows.size() > 1 ? all.tryChange(connection, rows) : new BitSet();
    for (int i = changed.nextClearBit(0); i < rows.size(); i = changed.nextClearBit(i + 1)) {
      Jdbc.update(connection, single.text(), single.arguments(rows.get(i)));
    }
  }
}
