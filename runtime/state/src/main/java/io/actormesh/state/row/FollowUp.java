package io.actormesh.state.row;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.ExtraRow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The expiry or erasure that an event schedules. It commits with the event, as a row of the
 * reminder table.
 *
 * @param event the event of an expiry, or the deletion marker for an erasure
 * @param replacesAll whether it replaces all of the key's reminders, and not only its expiry
 */
public record FollowUp(
    String service, String key, long delayMillis, Value event, boolean replacesAll) {

  private static final String INSERT =
      ("INSERT INTO " + Schema.REMINDERS)
          + " (service, actor_key, name, due, next_try, message_type, message, every, failures)";

  private static final ExtraRow.Statement ADD =
      new ExtraRow.Statement(
          INSERT
              + " SELECT *, 0, 0 FROM unnest([varchar], [varchar], [varchar], [bigint], [bigint],"
              + " [varchar], [bytea]) AS e",
          INSERT + " VALUES (?, ?, ?, ?, ?, ?, ?, 0, 0)");

  private static final String NO_ERASURE = " AND message_type <> '" + LifecycleStore.ERASURE + "'";

  /**
   * The reminder table in a query that PostgreSQL must answer from the primary key, because its
   * plan is cached while the table grows. The query must have {@code ORDER BY name}. The index on
   * {@code next_try} would then require a sort, which the series makes expensive: it has one row,
   * but PostgreSQL expects 1,000.
   */
  public static final String BY_PRIMARY_KEY = Schema.REMINDERS + ", generate_series(1, (SELECT 1))";

  /** The statement that removes a key's reminders of some types. */
  public static final ExtraRow.Statement REMOVE =
      new ExtraRow.Statement(
          ("DELETE FROM " + Schema.REMINDERS + " WHERE ctid = ANY (ARRAY(SELECT r.ctid")
              + " FROM unnest([varchar], [varchar], [varchar]) AS e(owner, id, types)"
              + (" CROSS JOIN LATERAL (SELECT ctid FROM " + BY_PRIMARY_KEY)
              + " WHERE service = e.owner AND actor_key = e.id AND message_type LIKE e.types"
              + (NO_ERASURE + " ORDER BY name FOR UPDATE) r))"),
          ("DELETE FROM " + Schema.REMINDERS)
              + (" WHERE service = ? AND actor_key = ? AND message_type LIKE ?" + NO_ERASURE));

  /**
   * Returns the changes of reminders that commit with a write. Its last deletion replaces all of
   * the key's reminders, and an expiry replaces the previous one if no event follows it.
   */
  public static List<ExtraRow> rowsOf(List<JournalRow> events, List<@Nullable FollowUp> followUps) {
    List<ExtraRow> rows = new ArrayList<>();
    int last = events.size() - 1;
    int deletion = JournalRow.lastDeletion(events);
    if (deletion >= 0) {
      FollowUp erasure = requireNonNull(followUps.get(deletion));
      rows.add(erasure.removeReplaced());
      rows.add(erasure.add(LifecycleStore.ERASURE, events.get(deletion)));
    }
    FollowUp expiry = deletion == last ? null : followUps.get(last);
    if (expiry != null) {
      if (deletion < 0) {
        rows.add(expiry.removeReplaced());
      }
      rows.add(expiry.add(LifecycleStore.EXPIRY, events.get(last)));
    }
    return rows;
  }

  private ExtraRow removeReplaced() {
    String types = replacesAll ? "%" : LifecycleStore.EXPIRY;
    return new ExtraRow(REMOVE, List.of(service, key, types), committed -> {});
  }

  /** The name contains the sequence number, so the outcome of one task never affects another. */
  private ExtraRow add(String type, JournalRow cause) {
    String name = type.substring(type.indexOf('$')) + "-" + cause.sequenceNumber();
    long due = cause.timestamp() + delayMillis;
    LifecycleTask task =
        new LifecycleTask(cause.persistenceId(), cause.sequenceNumber(), cause.timestamp(), event);
    return new ExtraRow(
        ADD, List.of(service, key, name, due, due, type, task.toBytes()), committed -> {});
  }
}
