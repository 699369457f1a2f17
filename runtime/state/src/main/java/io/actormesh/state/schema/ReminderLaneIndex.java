package io.actormesh.state.schema;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.sql.Database;

/** The index of the reminders in lanes, and the expressions with which a query matches it. */
public final class ReminderLaneIndex {

  public static final String IN_LANE = "message_type LIKE '" + StoredReminder.IN_LANE + "%'";

  private ReminderLaneIndex() {}

  /** Returns the statement that creates the index. */
  public static String create(Database database) {
    return ("CREATE INDEX IF NOT EXISTS actormesh_reminder_lane ON " + Schema.REMINDERS)
        + (" (" + type(database) + ", next_try)")
        + (database == Database.POSTGRESQL ? " WHERE " + IN_LANE : "");
  }

  public static String type(Database database) {
    return database == Database.POSTGRESQL ? "message_type COLLATE \"C\"" : "message_type";
  }
}
