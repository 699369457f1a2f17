package io.actormesh.state.reminder;

import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.LaneTurns;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.schema.ReminderLaneIndex;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The index of the reminders in lanes, and its query. The type of such a reminder names its service
 * and its lane, so the query needs no column with which another index starts.
 */
record ReminderLanes(Database database, String service) {

  private static final int REMINDERS_PER_TURN = 16;
  private static final int ROWS_PER_PAGE = 256;
  private static final int PAGES_PER_STEP = 16;

  /**
   * Implements {@link ReminderStore#findDueInLanes}. A page covers many small lanes, and the next
   * one skips the rest of its last lane. Blocks.
   */
  LaneTurns findDue(Connection connection, String from, long now, int limit) throws SQLException {
    String type = ReminderLaneIndex.type(database);
    String sql =
        (ReminderTable.SELECT + " WHERE " + type + " >= ? AND " + type + " < ?")
            + (database == Database.POSTGRESQL ? " AND " + ReminderLaneIndex.IN_LANE : "")
            + (" ORDER BY " + type + ", next_try LIMIT " + ROWS_PER_PAGE);
    String prefix = StoredReminder.IN_LANE + service;
    String end = prefix + (char) ('/' + 1);
    String next = from.isEmpty() ? prefix + '/' : from;
    List<StoredReminder> due = new ArrayList<>();
    for (int pages = 0; pages < PAGES_PER_STEP; pages++) {
      List<StoredReminder> page = Jdbc.query(connection, sql, ReminderTable::read, next, end);
      String lane = "";
      int taken = 0;
      for (StoredReminder reminder : page) {
        if (!reminder.type().equals(lane)) {
          lane = reminder.type();
          next = IndexOrder.successor(lane);
          taken = 0;
        }
        if (reminder.tryMillis() <= now && taken < REMINDERS_PER_TURN) {
          taken++;
          due.add(reminder);
          if (due.size() == limit) {
            return new LaneTurns(due, next);
          }
        }
      }
      if (page.size() < ROWS_PER_PAGE) {
        return new LaneTurns(due, "");
      }
    }
    return new LaneTurns(due, next);
  }
}
