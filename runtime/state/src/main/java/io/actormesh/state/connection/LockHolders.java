package io.actormesh.state.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.Signals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the PostgreSQL transactions that have locked the mesh's tables for over 10 seconds. It
 * reports the holder of a lock instead of the blocked statements, which time out and are retried
 * with a backoff, so that a periodic query would miss them. Thread-safe.
 */
final class LockHolders {

  /** The minimum age. A node's own statement waits for a lock for at most 8 seconds. */
  private static final int MIN_AGE_SECONDS = 10;

  /**
   * The query for the locks that can block a write. It ignores reads, backups and vacuums. It also
   * ignores a commit that waits for a standby, because terminating it would expose unreplicated
   * data. It includes a requested table lock, because later statements queue behind it.
   */
  private static final String LOCKS =
      """
      SELECT l.pid, l.virtualtransaction, min(c.relname::text), extract(epoch FROM now()),
          extract(epoch FROM coalesce(min(a.xact_start), now()))
        FROM pg_locks l JOIN pg_class c ON c.oid = l.relation JOIN pg_stat_activity a USING (pid)
        WHERE a.datname = current_database() AND a.usesysid IS NOT NULL
          AND l.mode NOT IN ('AccessShareLock', 'ShareUpdateExclusiveLock', 'SIReadLock')
          AND a.wait_event IS DISTINCT FROM 'SyncRep'
          AND c.relkind IN ('r', 'p') AND pg_table_is_visible(c.oid)
          AND (starts_with(c.relname, 'actormesh_')
            OR c.relname IN ('event_journal', 'event_tag', 'snapshot', 'durable_state'))
        GROUP BY 1, 2 ORDER BY 1
      """;

  /** A transaction with a lock. The times are in seconds on the database's clock. */
  private record Holder(int pid, String transaction, String table, double now, double start) {}

  /**
   * The start times by transaction ID. PostgreSQL hides the start time of another role's
   * transaction, so the time of its first observation is used instead.
   */
  @GuardedBy("this") private Map<String, Double> starts = Map.of();

  /** Returns a warning for each old transaction. Blocks. */
  synchronized List<String> warnings(Connection connection, Signals signals) throws SQLException {
    if (signals.isEmpty(LOCKS)) {
      starts = Map.of();
      return List.of();
    }
    List<Holder> holders =
        Jdbc.query(
            connection,
            LOCKS,
            row ->
                new Holder(
                    row.getInt(1),
                    row.getString(2),
                    row.getString(3),
                    row.getDouble(4),
                    row.getDouble(5)));
    Map<String, Double> latest = new HashMap<>();
    List<String> warnings = new ArrayList<>();
    for (Holder holder : holders) {
      double start = starts.getOrDefault(holder.transaction(), holder.start());
      latest.put(holder.transaction(), start);
      if (holder.now() - start > MIN_AGE_SECONDS) {
        warnings.add(
            String.format(
                Locale.ROOT,
                "A transaction that is over %d s old locks the table %s, which can block views,"
                    + " consumers and writes. If it is abandoned, run: SELECT"
                    + " pg_terminate_backend(%d)",
                MIN_AGE_SECONDS,
                holder.table(),
                holder.pid()));
      }
    }
    starts = latest;
    return warnings;
  }
}
