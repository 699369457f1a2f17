package io.actormesh.state.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The statements for announcements. They need no table of their own: a node with an arbiter stores
 * its announcement in the member table under a reserved mesh name, and any other node in the
 * reminder table under a reserved service name. All methods block.
 */
final class AnnouncementRows {

  /**
   * The state of the database.
   *
   * @param now the database's time in epoch milliseconds
   * @param startedAt the start of the server, before which no process could renew, or 0 if unknown
   * @param reminders whether the reminder table is readable
   * @param members whether the member table is readable
   */
  record Status(long now, long startedAt, boolean reminders, boolean members) {}

  private record Row(String text, long renewedAt) {}

  /** The age at which an announcement has missed four renewals. */
  private static final long EXPIRY_MILLIS = 5_000;

  /** The time for which a row proves that its database is not an older copy. */
  private static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();

  private static final String IN_REMINDERS =
      " WHERE service = '$store' AND actor_key = 'announcement'";
  private static final String IN_MEMBERS = " WHERE mesh = '$announcement'";

  private static final NumberedSql WRITE_MEMBER =
      MemberTable.statement(
          """
          INSERT INTO actormesh_member (mesh, incarnation, address, state, renewal)
          VALUES ('$announcement', ?1, ?2, @STOPPED, ?3)
          ON CONFLICT (mesh, incarnation) DO UPDATE SET address = ?2, renewal = ?3, changed = now()
          """);

  private AnnouncementRows() {}

  static void write(Connection connection, Announcement own, long now) throws SQLException {
    String text = AnnouncementFormat.format(own);
    long incarnation = own.process().incarnation();
    if (own.arbiter()) {
      Jdbc.update(connection, WRITE_MEMBER.text(), WRITE_MEMBER.arguments(incarnation, text, now));
      return;
    }
    Object[] values = {now, text.getBytes(UTF_8), key(own)};
    String update =
        "UPDATE actormesh_reminder SET due = ?, message = ?" + IN_REMINDERS + " AND name = ?";
    if (Jdbc.update(connection, update, values) == 0) {
      String insert =
          "INSERT INTO actormesh_reminder"
              + " (due, message, name, service, actor_key, message_type, every, next_try, failures)"
              + " VALUES (?, ?, ?, '$store', 'announcement', '1/announcement', 0, "
              + (Long.MAX_VALUE + ", 0)");
      Jdbc.update(connection, insert, values);
    }
  }

  /**
   * Returns a PostgreSQL statement that renews an existing row at the time {@code status.now}. Its
   * parameters are the text and the {@link #key}, and conditions can be appended.
   */
  static String renewal(boolean arbiter) {
    return arbiter
        ? "UPDATE actormesh_member SET address = ?, renewal = status.now, changed = now()"
            + (" FROM status" + IN_MEMBERS + " AND incarnation = ?")
        : "UPDATE actormesh_reminder SET message = convert_to(?, 'UTF8'), due = status.now"
            + (" FROM status" + IN_REMINDERS + " AND name = ?");
  }

  static Object key(Announcement own) {
    long incarnation = own.process().incarnation();
    return own.arbiter() ? (Object) incarnation : Long.toHexString(incarnation);
  }

  /** Deletes the rows of processes that stopped long ago. */
  static void cleanUp(Connection connection, boolean arbiter, long now) throws SQLException {
    Jdbc.update(
        connection,
        deletion(arbiter) + (arbiter ? " AND renewal < ?" : " AND due < ?"),
        now - RETENTION_MILLIS);
  }

  /** Returns the statement that deletes all rows. Running processes write theirs again. */
  static String deletion(boolean arbiter) {
    return arbiter
        ? "DELETE FROM actormesh_member" + IN_MEMBERS
        : "DELETE FROM actormesh_reminder" + IN_REMINDERS;
  }

  static List<Entry> read(Connection connection, Status tables) throws SQLException {
    List<Entry> entries = new ArrayList<>();
    if (tables.members()) {
      String sql = "SELECT address, renewal FROM actormesh_member" + IN_MEMBERS;
      for (Row row :
          Jdbc.query(connection, sql, each -> new Row(each.getString(1), each.getLong(2)))) {
        entry(row, true, tables).ifPresent(entries::add);
      }
    }
    if (tables.reminders()) {
      String sql = "SELECT message, due FROM actormesh_reminder" + IN_REMINDERS;
      for (Row row :
          Jdbc.query(
              connection,
              sql,
              each -> new Row(new String(each.getBytes(1), UTF_8), each.getLong(2)))) {
        entry(row, false, tables).ifPresent(entries::add);
      }
      entries.addAll(ReplicatedMarkers.read(connection, tables.now(), entries));
    }
    return entries;
  }

  private static Optional<Entry> entry(Row row, boolean arbiter, Status tables) {
    boolean expired = tables.now() - Math.max(row.renewedAt(), tables.startedAt()) > EXPIRY_MILLIS;
    return AnnouncementFormat.parse(row.text(), arbiter)
        .map(parsed -> new Entry(parsed, expired, row.renewedAt()));
  }
}
