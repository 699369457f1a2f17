package io.actormesh.state.connection;

import io.actormesh.runtime.state.DatabaseClock;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.NodeSignals;
import io.actormesh.state.sql.Signals;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic check of the database in one statement, which also evaluates the {@link Signals}. It
 * only confirms that nothing has changed. Otherwise, the separate checks run, which find the cause
 * and act on it. This class is not thread-safe.
 */
public final class CombinedCheck {

  private static final Logger LOG = LoggerFactory.getLogger(CombinedCheck.class);

  /** The pool's validation timeout. A locked table delays the separate checks by at most this. */
  private static final int TIMEOUT_MILLIS = 1000;

  /** The number of checks that are skipped after a failure, which may have cost a connection. */
  private static final int PAUSE = 2;

  private final Database database;
  private final DataSource pool;
  private final JdbcStoreMarkers markers;
  private final NodeSignals signals;
  private int paused;

  public CombinedCheck(
      Database database, DataSource pool, JdbcStoreMarkers markers, NodeSignals signals) {
    this.database = database;
    this.pool = pool;
    this.markers = markers;
    this.signals = signals;
  }

  /**
   * Returns whether the database is writable, and has the same history, the tables and this node's
   * marker. If so, it has also synchronized the clock. Blocks.
   *
   * @param inspects whether to evaluate {@link NodeSignals#inspection} too
   * @throws SQLTransientConnectionException if the pool has no connection
   */
  public boolean passes(DatabaseClock clock, boolean inspects)
      throws SQLTransientConnectionException {
    HistoryGate.State state = markers.gate().state();
    DatabaseHistory history = state.history();
    boolean passed = false;
    try {
      if (paused > 0) {
        paused--;
      } else if (database.isMySqlDialect() || (history != null && state.open())) {
        run(history, clock, inspects ? signals.inspection().batch() : null);
        passed = true;
      }
    } catch (SQLTransientConnectionException e) {
      throw e;
    } catch (SQLException e) {
      LOG.debug("The combined check has failed; running the separate checks.", e);
      paused = PAUSE;
    } finally {
      if (!passed) {
        signals.inspection().onFailure();
        signals.check().onFailure();
      }
    }
    return passed;
  }

  /**
   * Runs the statement.
   *
   * @param history null on MariaDB, whose history is not tracked
   */
  private void run(
      @Nullable DatabaseHistory history, DatabaseClock clock, Signals.@Nullable Batch inspection)
      throws SQLException {
    Signals.Batch batch = signals.check().batch();
    String sql =
        (history == null ? "SELECT 1" : PostgresHistory.positionsQuery(history))
            + (", (" + database.timeQuery() + ") AS now")
            + batch.columns("signal_")
            + (inspection == null ? "" : inspection.columns("inspection_"))
            + (history == null
                ? " FROM DUAL WHERE NOT (" + MariaDbStatus.READ_ONLY + ")"
                : " WHERE current_setting('transaction_read_only') = 'off'")
            + (" AND NOT EXISTS (" + Tables.JOURNAL_PROBE + ")")
            + (" AND EXISTS (" + markers.markerQuery() + ")");
    // A plain statement has no cached plan, which could date from an empty table.
    try (Connection connection = HistoryConnection.borrowUnvalidated(pool);
        Statement statement = connection.createStatement()) {
      markers.requireTrusted();
      connection.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
      clock.synchronize(
          () -> {
            ResultSet row = statement.executeQuery(sql);
            if (!row.next()) {
              throw new SQLException("The database is read-only, or lacks this node's marker");
            }
            if (history != null) {
              markers.gate().observe(history, PostgresHistory.positions(row));
            }
            if (inspection != null) {
              inspection.complete(row, "inspection_");
            }
            batch.complete(row, "signal_");
            return row.getLong("now");
          });
    }
  }
}
