package io.actormesh.state.consumer;

import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.ScanCache;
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
      "count(*) AS row_count, sum(last_number - first_number + 1) AS events,"
          + " count(DISTINCT CASE WHEN failed_number > 0 THEN entity_key END) AS failing, ";

  /**
   * The oldest time if a consumer has lanes. Waiting for a turn, or behind a key's earlier event,
   * does not show that the consumer is stalled.
   */
  private static final String OLDEST_OUTSIDE_LANES =
      ("min(CASE WHEN lane IS NOT NULL THEN CASE WHEN lane_queue = " + LaneSchema.RETRY)
          + " THEN since END WHEN (SELECT 1 FROM actormesh_pending e WHERE e.consumer_id = p.consumer_id"
          + " AND e.partition_id = p.partition_id AND e.entity_key = p.entity_key"
          + " AND e.last_number = p.first_number - 1) IS NULL THEN since END)";

  private static final String ANY_LANE =
      "SELECT 1 FROM actormesh_pending WHERE lane_partition BETWEEN ? AND ?"
          + (LaneSchema.IN_ORDER + " LIMIT 1");

  private record Count(long rows, long events, long oldestMillis, long failingKeys) {
    static final Count NONE = new Count(0, 0, Long.MAX_VALUE, 0);

    static Count from(ResultSet row) throws SQLException {
      long oldest = row.getObject(7) == null ? Long.MAX_VALUE : row.getLong(7);
      return new Count(row.getLong(4), row.getLong(5), oldest, row.getLong(6));
    }

    Count plus(Count other) {
      return new Count(
          rows + other.rows,
          events + other.events,
          Math.min(oldestMillis, other.oldestMillis),
          failingKeys + other.failingKeys);
    }

    ConsumerBacklog backlog(long minFailingKeys) {
      Optional<Instant> oldest =
          oldestMillis == Long.MAX_VALUE
              ? Optional.empty()
              : Optional.of(Instant.ofEpochMilli(oldestMillis));
      return new ConsumerBacklog(
          events, Math.max(failingKeys, minFailingKeys), oldest, rows >= MAX_ROWS);
    }
  }

  private final Database database;
  private final InstantSource clock;
  private final ScanCache<ConsumerBacklog> cache;

  Backlogs(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    this.cache = new ScanCache<>(clock);
  }

  /** Returns the backlog of a consumer. Blocks. */
  Counted<ConsumerBacklog> get(Connection connection, RegisteredConsumer consumer, Instant deadline)
      throws SQLException {
    return cache.get(consumer.id(), deadline, () -> scan(connection, consumer, deadline));
  }

  private ScanCache.Scan<ConsumerBacklog> scan(
      Connection connection, RegisteredConsumer consumer, Instant deadline) throws SQLException {
    Count count = Count.NONE;
    boolean hasLanes =
        Jdbc.exists(
            connection,
            ANY_LANE,
            LaneSchema.partition(consumer, 0),
            LaneSchema.partition(consumer, Integer.MAX_VALUE));
    String oldest = (hasLanes ? OLDEST_OUTSIDE_LANES : "min(since)") + " AS oldest";
    PendingPages pages = new PendingPages(database, consumer.id(), AGGREGATES + oldest);
    do {
      count = count.plus(pages.next(connection, Count::from));
    } while (pages.hasNext() && count.rows() < MAX_ROWS && clock.instant().isBefore(deadline));
    long failing =
        pages.hasNext() ? DeliveryFailures.countFirst(connection, consumer.id(), "TRUE") : 0;
    return new ScanCache.Scan<>(
        count.backlog(failing), count.rows(), pages.hasNext() && count.rows() < MAX_ROWS);
  }

  /** Discards a cached result after an operator has changed the backlog. */
  void invalidate(int consumerId) {
    cache.invalidate(consumerId);
  }
}
