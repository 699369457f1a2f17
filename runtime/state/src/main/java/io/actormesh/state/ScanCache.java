package io.actormesh.state;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The results of large scans by consumer, which limits the load of polling. It is thread-safe. */
final class ScanCache<T> {

  private static final int MAX_UNCACHED_ROWS = 10_000;

  /** The lifetime of a cached result as a multiple of its query time, which limits load to 2%. */
  private static final int CACHE_FACTOR = 50;

  /** A result with the number of rows that were read for it. */
  record Scan<T>(T result, long rows) {}

  /** The queries that compute a result. */
  interface Scanner<T> {
    Scan<T> scan() throws SQLException;
  }

  private record Cached<T>(T result, Instant expiry) {}

  private final InstantSource clock;
  private final Map<Integer, Cached<T>> cache = new ConcurrentHashMap<>();

  ScanCache(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the cached result of a consumer, or runs the scanner. */
  T get(int consumerId, Scanner<T> scanner) throws SQLException {
    Instant start = clock.instant();
    cache.values().removeIf(cached -> !cached.expiry().isAfter(start));
    Cached<T> cached = cache.get(consumerId);
    if (cached != null) {
      return cached.result();
    }
    Scan<T> scan = scanner.scan();
    if (scan.rows() > MAX_UNCACHED_ROWS) {
      Duration lifetime = Duration.between(start, clock.instant()).multipliedBy(CACHE_FACTOR);
      cache.put(consumerId, new Cached<>(scan.result(), start.plus(lifetime)));
    }
    return scan.result();
  }

  void invalidate(int consumerId) {
    cache.remove(consumerId);
  }
}
