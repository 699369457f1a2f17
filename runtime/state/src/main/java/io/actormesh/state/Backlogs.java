package io.actormesh.state;

import io.actormesh.runtime.state.ConsumerBacklog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Counts the pending events of consumers. A counter would be a contended row in every write, so
 * this class scans the rows in pages and caches large results instead. It is thread-safe.
 */
final class Backlogs {

  private static final int MAX_ROWS = 2_000_000;

  private static final String AGGREGATES =
      "count(*) AS row_count, sum(last_number - first_number + 1) AS events, min(since) AS oldest,"
          + " count(DISTINCT CASE WHEN failed_number > 0 THEN entity_key END) AS failing";

  private record Count(long rows, long events, long oldestMillis, long failingKeys) {
    static final Count NONE = new Count(0, 0, Long.MAX_VALUE, 0);

    static Count from(ResultSet row) throws SQLException {
      return row.getLong(4) == 0
          ? NONE
          : new Count(row.getLong(4), row.getLong(5), row.getLong(6), row.getLong(7));
    }

    Count plus(Count other) {
      return new Count(
          rows + other.rows,
          events + other.events,
          Math.min(oldestMillis, other.oldestMillis),
          failingKeys + other.failingKeys);
    }

    ConsumerBacklog backlog() {
      Optional<Instant> oldest =
          rows == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(oldestMillis));
      return new ConsumerBacklog(events, failingKeys, oldest, rows >= MAX_ROWS);
    }
  }

  private final Database database;
  private final ScanCache<ConsumerBacklog> cache;

  Backlogs(Database database, InstantSource clock) {
    this.database = database;
    this.cache = new ScanCache<>(clock);
  }

  /** Returns the backlog of a consumer. Blocks. */
  ConsumerBacklog get(Connection connection, int consumerId) throws SQLException {
    return cache.get(consumerId, () -> scan(connection, consumerId));
  }

  private ScanCache.Scan<ConsumerBacklog> scan(Connection connection, int consumerId)
      throws SQLException {
    Count count = Count.NONE;
    PendingPages pages = new PendingPages(database, consumerId, AGGREGATES);
    while (pages.hasNext() && count.rows() < MAX_ROWS) {
      count = count.plus(pages.next(connection, Count::from));
    }
    return new ScanCache.Scan<>(count.backlog(), count.rows());
  }

  /** Discards a cached result after an operator has changed the backlog. */
  void invalidate(int consumerId) {
    cache.invalidate(consumerId);
  }
}
