package io.actormesh.state.consumer;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the transactions that were writing to the journal when a change of the registry committed.
 * Their triggers may have run before the change. This class only polls the database's locks, so it
 * never delays a write. It is thread-safe.
 */
final class OpenWriters {

  private static final String POSTGRESQL =
      """
      SELECT virtualtransaction FROM pg_locks
        WHERE relation = to_regclass(?) AND mode = 'RowExclusiveLock'
          AND database = (SELECT oid FROM pg_database WHERE datname = current_database())\
      """;

  /** H2 identifies only the session, so a session is awaited until it is seen without the lock. */
  private static final String H2 =
      "SELECT session_id FROM information_schema.locks WHERE upper(table_name) = upper(?)";

  /** The number of polls in one call, which is enough for ordinary commits to finish. */
  private static final int MAX_POLLS = 20;

  private final String query;
  private final String table;
  private final Map<String, Set<String>> awaited = new ConcurrentHashMap<>();

  OpenWriters(Database database, SqlTemplate journal) {
    boolean postgres = database == Database.POSTGRESQL;
    query = postgres ? POSTGRESQL : H2;
    table =
        postgres
            ? journal.expand("{event_journal}")
            : journal.tables().getString("event_journal.tableName");
  }

  /**
   * Returns whether all transactions have ended that were writing at the first call for a change.
   *
   * @param change a unique name for a change that has already committed
   */
  boolean haveEnded(Connection connection, String change) throws SQLException {
    for (int poll = 0; poll < MAX_POLLS; poll++) {
      // Read the set before the query, so that only a later observation can remove a writer.
      Set<String> before = awaited.get(change);
      Set<String> open = new HashSet<>(Jdbc.strings(connection, query, table));
      if (before != null) {
        open.retainAll(before);
      }
      if (open.isEmpty()) {
        awaited.remove(change);
        return true;
      }
      awaited.put(change, open);
    }
    return false;
  }
}
