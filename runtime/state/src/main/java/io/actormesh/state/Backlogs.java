package io.actormesh.state;

import io.actormesh.runtime.state.ConsumerBacklog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the pending events of consumers. A counter would be a contended row in every write, so
 * this class scans the rows and caches large results instead. It is thread-safe.
 */
final class Backlogs {

  private static final int MAX_ROWS = 2_000_000;
  private static final int MAX_UNCACHED_ROWS = 10_000;

  /** The lifetime of a cached result as a multiple of its query time, which limits load to 2%. */
  private static final int CACHE_FACTOR = 50;

  private static final String COUNT =
      "SELECT count(*), sum(last_number - first_number + 1), min(since),"
          + " count(DISTINCT CASE WHEN failed_number > 0 THEN entity_key END)"
          + " FROM (SELECT first_number, last_number, since, failed_number, entity_key"
          + (" FROM actormesh_pending WHERE consumer_id = ? LIMIT " + MAX_ROWS + ") p");

  private record Count(long rows, ConsumerBacklog backlog) {}

  private record Cached(ConsumerBacklog backlog, Instant expiry) {}

  private final InstantSource clock;
  private final Map<Integer, Cached> cache = new ConcurrentHashMap<>();

  Backlogs(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the backlog of a consumer. Blocks. */
  ConsumerBacklog get(Connection connection, int consumerId) throws SQLException {
    Instant start = clock.instant();
    cache.values().removeIf(cached -> !cached.expiry().isAfter(start));
    Cached cached = cache.get(consumerId);
    if (cached != null) {
      return cached.backlog();
    }
    Count count = Jdbc.query(connection, COUNT, Backlogs::toCount, consumerId).get(0);
    if (count.rows() > MAX_UNCACHED_ROWS) {
      Duration lifetime = Duration.between(start, clock.instant()).multipliedBy(CACHE_FACTOR);
      cache.put(consumerId, new Cached(count.backlog(), start.plus(lifetime)));
    }
    return count.backlog();
  }

  /** Discards a cached result after an operator has changed the backlog. */
  void invalidate(int consumerId) {
    cache.remove(consumerId);
  }

  private static Count toCount(ResultSet row) throws SQLException {
    long rows = row.getLong(1);
    Optional<Instant> oldest =
        rows == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(row.getLong(3)));
    return new Count(
        rows, new ConsumerBacklog(row.getLong(2), row.getLong(4), oldest, rows == MAX_ROWS));
  }
}
