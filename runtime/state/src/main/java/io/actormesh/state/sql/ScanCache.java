package io.actormesh.state.sql;

import io.actormesh.runtime.state.Counted;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The results of large scans by consumer, which limits the load of polling. It is thread-safe. */
public final class ScanCache<T> {
  private static final int MAX_UNCACHED_ROWS = 10_000;

  /** The lifetime of a cached result as a multiple of its query time, which limits load to 2%. */
  private static final int CACHE_FACTOR = 50;

  /**
   * A result with the number of rows that were read for it.
   *
   * @param interrupted whether the scan has omitted rows to meet its deadline
   */
  public record Scan<T>(T result, long rows, boolean interrupted) {}

  /** The queries that compute a result. */
  public interface Scanner<T> {
    Scan<T> scan() throws SQLException;
  }

  private record Cached<T>(Counted<T> count, Instant expiry) {}

  private final InstantSource clock;
  private final Map<Integer, Cached<T>> cache = new ConcurrentHashMap<>();

  public ScanCache(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Returns the cached result of a consumer, or runs the scanner. Only a caller with a deadline
   * receives a cached lower bound.
   */
  public Counted<T> get(int consumerId, Instant deadline, Scanner<T> scanner) throws SQLException {
    Instant start = clock.instant();
    cache.values().removeIf(cached -> !cached.expiry().isAfter(start));
    Cached<T> cached = cache.get(consumerId);
    if (cached != null && !(cached.count().lowerBound() && deadline.equals(Counted.NO_DEADLINE))) {
      return cached.count();
    }
    Scan<T> scan = scanner.scan();
    Counted<T> count = new Counted<>(scan.result(), start, scan.interrupted());
    Duration lifetime = Duration.between(start, clock.instant()).multipliedBy(CACHE_FACTOR);
    Cached<T> entry = new Cached<>(count, start.plus(lifetime));
    if (scan.interrupted()) {
      // A complete scan may have ended in the meantime.
      cache.putIfAbsent(consumerId, entry);
    } else if (scan.rows() > MAX_UNCACHED_ROWS) {
      cache.put(consumerId, entry);
    } else {
      cache.remove(consumerId);
    }
    return count;
  }

  public void invalidate(int consumerId) {
    cache.remove(consumerId);
  }
}
