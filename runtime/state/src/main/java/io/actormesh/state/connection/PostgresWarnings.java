package io.actormesh.state.connection;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.Signals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/** Finds the tables that a node uses but cannot access, and old transactions. Thread-safe. */
public final class PostgresWarnings implements Extension {
  public static final String READ = "SELECT";
  public static final String WRITE = "SELECT, INSERT, UPDATE, DELETE";

  /** The start time of another role's transaction is hidden, but its age in transactions is not. */
  private static final String OLD_TRANSACTION =
      """
      SELECT pid FROM pg_stat_activity, greatest(age(backend_xmin), age(backend_xid)) AS writes
      WHERE datname = current_database() AND usesysid IS NOT NULL
        AND to_regclass('actormesh_pending') IS NOT NULL
        AND (writes > 5000 AND coalesce(xact_start < now() - INTERVAL '30 s', true)
          OR writes > 0 AND xact_start < now() - INTERVAL '5 min')
      ORDER BY writes DESC
      """;

  private static final AbstractExtensionId<PostgresWarnings> ID =
      new AbstractExtensionId<>() {
        @Override
        public PostgresWarnings createExtension(ExtendedActorSystem system) {
          return new PostgresWarnings();
        }
      };

  private final Map<String, String> privileges = new ConcurrentSkipListMap<>();
  private final LockHolders lockHolders = new LockHolders();

  private PostgresWarnings() {}

  public static PostgresWarnings of(ActorSystem system) {
    return ID.get(system);
  }

  /** Records that this node needs {@link #READ} or {@link #WRITE} access to tables. */
  public void require(String access, String... tables) {
    for (String table : tables) {
      privileges.merge(table, access, (before, added) -> before.equals(WRITE) ? before : added);
    }
  }

  /** Returns the current warnings. Blocks. */
  public List<String> find(Connection connection, Signals signals) throws SQLException {
    List<String> warnings = new ArrayList<>();
    for (Map.Entry<String, String> table : privileges.entrySet()) {
      String query =
          ("SELECT p FROM unnest(string_to_array('" + table.getValue() + "', ', ')) p")
              + (" WHERE NOT has_table_privilege(to_regclass("
                  + Database.POSTGRESQL.literal(table.getKey())
                  + "), p)");
      List<String> denied = signals.isEmpty(query) ? List.of() : Jdbc.strings(connection, query);
      if (!denied.isEmpty()) {
        warnings.add(
            "The database user cannot access the table "
                + table.getKey()
                + ". As its owner, run: GRANT "
                + String.join(", ", denied)
                + " ON "
                + table.getKey()
                + " TO "
                + Jdbc.strings(connection, "SELECT quote_ident(current_user)").get(0));
      }
    }
    List<String> pids =
        signals.isEmpty(OLD_TRANSACTION)
            ? List.of()
            : Jdbc.strings(connection, OLD_TRANSACTION + " LIMIT 1");
    for (String pid : pids) {
      warnings.add(
          "An old transaction of the database session with pid "
              + pid
              + " prevents the removal of acknowledged events, which slows down consumers. End it,"
              + " or set idle_in_transaction_session_timeout.");
    }
    warnings.addAll(lockHolders.warnings(connection, signals));
    return warnings;
  }
}
