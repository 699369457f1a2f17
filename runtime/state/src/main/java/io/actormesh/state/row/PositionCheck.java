package io.actormesh.state.row;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.Positions.Position;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the views, consumers and subscriptions of this node that are ahead of the journal. It
 * scans their {@link Positions} once after the node's start, one page in each call of {@link
 * #warnings}. Thread-safe.
 */
public final class PositionCheck {

  private static final Logger LOG = LoggerFactory.getLogger(PositionCheck.class);

  private static final String BEYOND_JOURNAL =
      "SELECT k.id FROM unnest(CAST(? AS VARCHAR ARRAY), CAST(? AS BIGINT ARRAY)) AS k(id, n)"
          + (" WHERE k.n > " + Positions.LAST_EVENT.replace("?", "k.id"));

  private final Database database;
  private final SqlTemplate journal;
  private final Map<String, Scan> scans = new ConcurrentSkipListMap<>();

  public PositionCheck(Database database, SqlTemplate journal) {
    this.database = database;
    this.journal = journal;
  }

  /** Starts the scans of a consumer whose registration is complete. */
  public void watch(RegisteredConsumer consumer) {
    scans.put(
        consumer.name() + " pending",
        new Scan(new Positions.PendingRows(consumer, database, journal)));
    if (consumer.derivedTable().isPresent()) {
      scans.put(consumer.name(), new Scan(viewRows(consumer)));
    }
  }

  public Positions viewRows(RegisteredConsumer view) {
    return new Positions.ViewRows(view, view.derivedTable().orElseThrow(), journal);
  }

  /** Records that a delivery has found a row that is ahead. */
  public void onRowAhead(RegisteredConsumer view, String key) {
    Scan scan = scans.get(view.name());
    if (scan != null && scan.aheadKey == null) {
      scan.onAhead(key);
    }
  }

  /** Continues the scans, and returns the current warnings. Blocks. */
  public List<String> warnings(Connection connection) {
    List<String> warnings = new ArrayList<>();
    for (Scan scan : scans.values()) {
      try {
        scan.advance(connection);
      } catch (SQLException e) {
        // Other checks report outages, missing tables, missing privileges and locks.
        LOG.debug("Failed to compare {} with the journal.", scan.positions.consumer().name(), e);
      }
      if (scan.aheadKey != null) {
        warnings.add(scan.positions.describe());
      }
    }
    return warnings;
  }

  /** The progress of the scan of one table. It pauses while a key is known to be ahead. */
  private final class Scan {
    final Positions positions;
    volatile @Nullable String aheadKey;

    /** The last examined position, or null if the scan is complete. */
    @GuardedBy("this") private @Nullable Position after = Position.START;

    Scan(Positions positions) {
      this.positions = positions;
    }

    void onAhead(String key) {
      aheadKey = key;
      LOG.warn("The key '{}' of '{}' is ahead of the journal.", key, positions.consumer().name());
    }

    synchronized void advance(Connection connection) throws SQLException {
      String known = aheadKey;
      if (known != null) {
        if (positions.isAhead(connection, known)) {
          return;
        }
        aheadKey = null;
      }
      if (after == null) {
        return;
      }
      List<Position> page = positions.page(connection, after);
      for (String key : beyondJournal(connection, page)) {
        // The key may have been erased since the page was read.
        if (positions.isAhead(connection, key)) {
          onAhead(key);
          return;
        }
      }
      after = page.size() < Positions.PAGE ? null : page.get(page.size() - 1);
    }

    private List<String> beyondJournal(Connection connection, List<Position> page)
        throws SQLException {
      EventSource source = positions.consumer().source();
      Object[] ids = page.stream().map(each -> source.persistenceId(each.key())).toArray();
      Object[] numbers = page.stream().map(Position::number).toArray();
      return Jdbc.query(
          connection,
          journal.expand(BEYOND_JOURNAL),
          row -> source.keyOf(row.getString(1)),
          connection.createArrayOf("varchar", ids),
          connection.createArrayOf("bigint", numbers));
    }
  }
}
