package io.actormesh.runtime.state;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The clock of the database, which decides when reminders are due and when the messages of a topic
 * expire. It returns the last time that the database reported, plus the monotonic time since then,
 * so it needs no query and does not depend on the node's wall clock. Its error is at most the
 * duration of the last query. This class is thread-safe.
 */
public final class DatabaseClock implements InstantSource {

  /** A query for the database's time, in milliseconds since the epoch. */
  @FunctionalInterface
  public interface Query<E extends Exception> {
    long run() throws E;
  }

  /** The database's time at a reading of the ticker. */
  private record Reading(long millis, long nanos, Duration nodeOffset) {
    long millisAt(long nowNanos) {
      return millis + NANOSECONDS.toMillis(nowNanos - nanos);
    }
  }

  private final InstantSource nodeClock;
  private final Ticker ticker;
  private final LongSupplier initialQuery;
  private volatile @Nullable Reading last;

  /**
   * Creates a clock without accessing the database.
   *
   * @param nodeClock the node's wall clock, which only {@link #nodeOffset} depends on
   * @param initialQuery the query that runs if the time is needed before the first synchronization
   */
  public DatabaseClock(InstantSource nodeClock, Ticker ticker, LongSupplier initialQuery) {
    this.nodeClock = nodeClock;
    this.ticker = ticker;
    this.initialQuery = initialQuery;
  }

  /** Runs the query, and adjusts this clock to its result. */
  public <E extends Exception> void synchronize(Query<E> query) throws E {
    var unused = read(query);
  }

  /**
   * Returns the database's time. Until the first synchronization, this method blocks, and throws an
   * exception if the database is unavailable.
   */
  @Override
  public Instant instant() {
    Reading reading = last;
    if (reading == null) {
      reading = read(initialQuery::getAsLong);
    }
    return Instant.ofEpochMilli(reading.millisAt(ticker.nowNanos()));
  }

  /**
   * Returns the time by which the node's wall clock was ahead at the last synchronization, which is
   * negative if it was behind. The part that the query's duration can explain is not included.
   */
  public Duration nodeOffset() {
    Reading reading = last;
    return reading == null ? Duration.ZERO : reading.nodeOffset();
  }

  private <E extends Exception> Reading read(Query<E> query) throws E {
    long startNanos = ticker.nowNanos();
    long earliest = query.run();
    long nodeMillis = nodeClock.millis();
    long endNanos = ticker.nowNanos();
    // The database read its clock at an unknown time during the query. An estimate that is
    // consistent with the result is kept, so that a slow response does not set this clock back.
    long latest = earliest + NANOSECONDS.toMillis(endNanos - startNanos);
    Reading previous = last;
    long estimate = previous == null ? earliest : previous.millisAt(endNanos);
    Duration nodeOffset = Duration.ofMillis(nodeMillis - clamp(nodeMillis, earliest, latest));
    Reading reading = new Reading(clamp(estimate, earliest, latest), endNanos, nodeOffset);
    last = reading;
    return reading;
  }

  private static long clamp(long value, long min, long max) {
    return Math.max(min, Math.min(max, value));
  }
}
