package io.actormesh.state.sql;

import io.actormesh.runtime.time.Timers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The SQL expressions that one periodic statement evaluates on behalf of other tasks. A task reads
 * its expression's last value from memory, and skips its own queries if that shows no work. The
 * number of statements therefore does not grow with the number of tasks.
 *
 * <p>An expression is evaluated for as long as a task reads it. Its value is unknown at first,
 * after a failure, and on databases other than PostgreSQL and MariaDB. The task then runs its own
 * queries, so an expression never delays work by more than the statement's interval. This class is
 * thread-safe.
 */
public final class Signals {

  private static final long UNUSED_AFTER_NANOS = Duration.ofSeconds(30).toNanos();

  private record Reading(String value, long nanos) {}

  private static final class Signal {
    volatile long requestedNanos = now();
    volatile @Nullable Reading reading;
  }

  private final long maxAgeNanos;
  private final Map<String, Signal> signals = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Boolean> next = new CompletableFuture<>();

  /**
   * Creates an empty set.
   *
   * @param maxAge the age at which a value becomes unknown, because the statement is late
   */
  Signals(Duration maxAge) {
    this.maxAgeNanos = maxAge.toNanos();
  }

  /** Returns an expression's last value as text, or empty if it is unknown or null. */
  public Optional<String> read(String expression) {
    Signal signal = signals.computeIfAbsent(expression, any -> new Signal());
    long now = now();
    signal.requestedNanos = now;
    return Optional.ofNullable(signal.reading)
        .filter(reading -> now - reading.nanos() < maxAgeNanos)
        .map(Reading::value);
  }

  /** Returns whether a query is known to have had no rows. */
  public boolean isEmpty(String query) {
    // Unlike EXISTS, a limit keeps the query's order, which selects its index.
    return read("(SELECT count(*) FROM (" + query + " LIMIT 1) first_row)")
        .equals(Optional.of("0"));
  }

  /**
   * Returns {@link #read} for a table that may be missing or inaccessible, which is a value too.
   */
  public Optional<String> readIfAccessible(String table, String expression) {
    return read("coalesce(has_table_privilege(to_regclass('" + table + "'), 'SELECT')::text, '')")
        .flatMap(access -> access.equals("true") ? read(expression) : Optional.of(access));
  }

  /** Returns a value that changes with any row of a small table. */
  public Optional<String> version(String table, String primaryKey) {
    // A server in FIPS mode rejects MD5.
    return readIfAccessible(
        table,
        "encode(sha256(convert_to(ARRAY(SELECT t::text || xmin FROM "
            + table
            + " t ORDER BY "
            + primaryKey
            + ")::text, 'UTF8')), 'hex')");
  }

  /** Returns the concatenation of values, or empty if one is unknown. */
  public static Optional<String> join(List<Optional<String>> values) {
    return values.stream().allMatch(Optional::isPresent)
        ? Optional.of(values.toString())
        : Optional.empty();
  }

  /** Returns a future that completes when the statement has next succeeded or failed. */
  public CompletableFuture<Boolean> next() {
    return next;
  }

  /** Returns the expressions for a statement that starts now. */
  public Batch batch() {
    long now = now();
    signals.values().removeIf(signal -> now - signal.requestedNanos > UNUSED_AFTER_NANOS);
    return new Batch(List.copyOf(signals.keySet()));
  }

  /** Returns a batch without expressions. */
  public Batch emptyBatch() {
    return new Batch(List.of());
  }

  /** Forgets all expressions, because one may refer to a table that has been dropped. */
  public void onFailure() {
    signals.clear();
    notifyReaders(false);
  }

  /** Runs only on the thread of the statement. */
  private void notifyReaders(boolean succeeded) {
    CompletableFuture<Boolean> completed = next;
    next = new CompletableFuture<>();
    completed.complete(succeeded);
  }

  private static long now() {
    return Timers.system().nowNanos();
  }

  /** The expressions of one statement. */
  public final class Batch {
    private final List<String> expressions;

    private Batch(List<String> expressions) {
      this.expressions = expressions;
    }

    public boolean isEmpty() {
      return expressions.isEmpty();
    }

    /** Returns the columns that evaluate the expressions, each preceded by a comma. */
    public String columns(String labelPrefix) {
      return IntStream.range(0, expressions.size())
          .mapToObj(i -> ", (" + expressions.get(i) + ") AS " + labelPrefix + i)
          .collect(Collectors.joining());
    }

    /** Publishes the values of those columns. */
    public void complete(ResultSet row, String labelPrefix) throws SQLException {
      long now = now();
      for (int i = 0; i < expressions.size(); i++) {
        Signal signal = signals.get(expressions.get(i));
        String value = row.getString(labelPrefix + i);
        if (signal != null) {
          signal.reading = value == null ? null : new Reading(value, now);
        }
      }
      notifyReaders(true);
    }
  }
}
