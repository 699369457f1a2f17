package io.actormesh.state.reminder;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.state.connection.Connections;
import io.actormesh.state.connection.JdbcStoreMarkers;
import io.actormesh.state.connection.PoolTrimmer;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.reminder.ReminderChanges.Change;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.BatchQueue;
import io.actormesh.state.sql.ByteLimit;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NodeSignals;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReminderStore} that uses a dedicated table and connection pool. This class is
 * thread-safe.
 */
public final class ReminderTable implements ReminderStore {

  private static final String OF_SERVICE = " WHERE service = ?";
  private static final String BY_NAME = " AND actor_key = ? AND name = ?";

  private static final String COLUMNS =
      "service, actor_key, name, due, every, next_try, failures, message_type";
  static final String SELECT = "SELECT " + COLUMNS + ", message FROM " + Schema.REMINDERS;

  /** The number of index entries that a query reads if no index has its order or condition. */
  private static final int INDEX_PAGE = 10_000;

  private static final int MAX_COUNT = 100_000;

  /**
   * The statement that updates an existing reminder. It takes the same parameters in the same order
   * as {@link #INSERT}.
   */
  private static final String REPLACE =
      "UPDATE "
          + Schema.REMINDERS
          + " SET due = ?, every = ?, next_try = ?, failures = ?, message_type = ?, message = ?"
          + OF_SERVICE
          + BY_NAME;

  private static final String VALUES = "(?, ?, ?, ?, ?, ?, ?, ?, ?)";

  private static final String INSERT =
      "INSERT INTO "
          + Schema.REMINDERS
          + " (due, every, next_try, failures, message_type, message, service, actor_key, name)"
          + (" VALUES " + VALUES);

  private static final String OR_REPLACE =
      " ON CONFLICT (service, actor_key, name) DO UPDATE SET due = excluded.due,"
          + " every = excluded.every, next_try = excluded.next_try, failures = excluded.failures,"
          + " message_type = excluded.message_type, message = excluded.message";

  private static final String MARIADB_OR_REPLACE =
      " ON DUPLICATE KEY UPDATE due = VALUES(due), every = VALUES(every),"
          + " next_try = VALUES(next_try), failures = VALUES(failures),"
          + " message_type = VALUES(message_type), message = VALUES(message)";

  /** The expression for the {@link Bounds}, which are separated by spaces. */
  private static final String BOUNDS =
      """
      SELECT concat_ws(' ', coalesce(min(due), @never), coalesce(max(greatest(
          CASE WHEN every > 0 THEN due - every ELSE -every END,
          CASE WHEN next_try > due THEN next_try - @backoff ELSE 0 END)), 0),
          CASE WHEN count(*) < @rows THEN @never ELSE max(next_try) END)
        FROM (SELECT due, every, next_try FROM actormesh_reminder WHERE service = @service
          ORDER BY service, next_try LIMIT @rows) r
      """
          .replace("@never", Long.toString(Long.MAX_VALUE))
          .replace("@rows", Integer.toString(INDEX_PAGE));

  private static final int MAX_CONNECTIONS = 4;

  /** The maximum number of changes in one statement. */
  private static final int MAX_CHANGES = 128;

  private final String storeId;
  private final Database database;
  private final HikariDataSource pool;
  private final NodeSignals signals;
  private final Runnable trim;
  private final ReminderChanges changes;
  private final BatchQueue<Change> batches;

  private ReminderTable(
      String storeId,
      Database database,
      HikariDataSource pool,
      StateSettings settings,
      NodeSignals signals) {
    this.signals = signals;
    this.trim = PoolTrimmer.of(pool, database, settings);
    this.storeId = storeId;
    this.database = database;
    this.pool = pool;
    this.changes = new ReminderChanges(database);
    boolean postgres = database == Database.POSTGRESQL;
    this.batches =
        new BatchQueue<>(
            all -> CompletableFuture.completedFuture(all).thenApply(this::apply),
            postgres ? 1 : MAX_CONNECTIONS,
            postgres ? MAX_CHANGES : 1);
  }

  /** Creates a reminder table whose pool opens connections only on demand. */
  public static ReminderTable of(
      String storeId, String url, StateSettings settings, NodeSignals signals) {
    Database database = Database.of(url).orElseThrow();
    HikariConfig pool = Connections.lazyPool("actormesh-reminders", storeId, url, settings);
    pool.setMaximumPoolSize(Math.min(MAX_CONNECTIONS, settings.connections()));
    if (database == Database.POSTGRESQL) {
      // Do not cache query plans, because a plan created for an empty table may use the wrong
      // index.
      pool.addDataSourceProperty("prepareThreshold", "0");
      pool.setConnectionInitSql(PostgresSession.INIT_SQL);
    }
    return new ReminderTable(storeId, database, new HikariDataSource(pool), settings, signals);
  }

  /**
   * Returns the start of a WHERE clause that selects a service and continues with a key. Without
   * statistics, PostgreSQL expects one row per service, and would read all of its rows from the
   * index on {@code next_try}. It expects more rows for an array, and a high cost for each because
   * of the series, which has one row. It therefore uses the primary key, even if equal times make
   * the other index small.
   */
  public static String ofServiceByKey(Database database) {
    return database == Database.POSTGRESQL
        ? " WHERE service = ANY (ARRAY(SELECT ?::varchar))"
            + " AND (SELECT count(*) FROM generate_series(due, due)) = 1"
        : OF_SERVICE;
  }

  @Override
  public long currentTimeMillis() {
    return run(connection -> Jdbc.query(connection, database.timeQuery(), row -> row.getLong(1)))
        .get(0);
  }

  /**
   * Inserts or replaces a reminder. Except on PostgreSQL, this takes an update followed by an
   * insert, because the supported databases have no common upsert syntax.
   */
  @Override
  public void put(StoredReminder reminder) {
    Object[] values = values(reminder);
    var unused =
        run(
            connection -> {
              if (database == Database.POSTGRESQL) {
                return Jdbc.update(connection, INSERT + OR_REPLACE, values) > 0;
              }
              try {
                return Jdbc.update(connection, REPLACE, values) > 0
                    || Jdbc.update(connection, INSERT, values) > 0;
              } catch (SQLException e) {
                // Another node may have inserted the same reminder between the two statements.
                if (SqlErrors.violatesConstraint(e)
                    && Jdbc.update(connection, REPLACE, values) > 0) {
                  return true;
                }
                throw e;
              }
            });
  }

  @Override
  public void putKeepingOccurrence(StoredReminder reminder) {
    String sql =
        ("UPDATE "
                + Schema.REMINDERS
                + " SET message_type = ?, message = ?"
                + ofServiceByKey(database)
                + BY_NAME)
            + " AND message_type LIKE ?";
    Object[] values = {
      reminder.type(),
      reminder.message().toArrayUnsafe(),
      reminder.service(),
      reminder.key(),
      reminder.name(),
      StoredReminder.calendarPrefix(reminder.schedule()) + "%"
    };
    if (run(connection -> Jdbc.update(connection, sql, values)) == 0) {
      put(reminder);
    }
  }

  private static Object[] values(StoredReminder reminder) {
    return new Object[] {
      reminder.dueMillis(),
      reminder.everyMillis(),
      reminder.tryMillis(),
      reminder.failures(),
      reminder.type(),
      reminder.message().toArrayUnsafe(),
      reminder.service(),
      reminder.key(),
      reminder.name()
    };
  }

  @Override
  public List<StoredReminder> exchange(List<StoredReminder> reminders, int limit) {
    List<StoredReminder> before = new ArrayList<>();
    if (!database.hasSignals() || reminders.isEmpty()) {
      for (StoredReminder reminder : reminders) {
        before.addAll(list(reminder.service(), reminder.key(), limit));
        put(reminder);
      }
      return before;
    }
    String insert = INSERT + (", " + VALUES).repeat(reminders.size() - 1);
    String select =
        SELECT
            + ofServiceByKey(database)
            + " AND actor_key IN (?"
            + ", ?".repeat(reminders.size() - 1)
            + ") ORDER BY due, name";
    List<Object> rows = new ArrayList<>();
    List<Object> keys = new ArrayList<>(List.of(reminders.get(0).service()));
    for (StoredReminder reminder : reminders) {
      rows.addAll(List.of(values(reminder)));
      keys.add(reminder.key());
    }
    return run(
        connection -> {
          if (database == Database.POSTGRESQL) {
            // The query reads the snapshot from before the insert.
            String sql = "WITH stored AS (" + insert + OR_REPLACE + ") " + select;
            Object[] all = Stream.concat(rows.stream(), keys.stream()).toArray();
            return Jdbc.query(connection, sql, ReminderTable::read, all);
          }
          before.addAll(Jdbc.query(connection, select, ReminderTable::read, keys.toArray()));
          Jdbc.update(connection, insert + MARIADB_OR_REPLACE, rows.toArray());
          return before;
        });
  }

  @Override
  public OptionalLong earliestAttempt(String service) {
    String first =
        ("SELECT next_try FROM "
                + Schema.REMINDERS
                + " WHERE service = "
                + database.literal(service))
            + " ORDER BY service, next_try LIMIT 1";
    String expression = "coalesce((" + first + "), " + Long.MAX_VALUE + ")";
    Optional<String> recent = signals.announcement().read(expression);
    // The announcement's connection can remain on a server that the pools have left.
    Optional<String> verified = signals.check().read(expression);
    return recent.isPresent() && verified.isPresent()
        ? OptionalLong.of(Math.min(Long.parseLong(recent.get()), Long.parseLong(verified.get())))
        : OptionalLong.empty();
  }

  @Override
  public CompletableFuture<?> nextUpdate() {
    return signals.announcement().next();
  }

  @Override
  public Optional<Bounds> bounds(String service, long maxBackoffMillis) {
    return signals
        .inspection()
        .read(
            BOUNDS
                .replace("@backoff", Long.toString(maxBackoffMillis))
                .replace("@service", database.literal(service)))
        .map(text -> Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray())
        .map(numbers -> new Bounds(numbers[0], numbers[1], numbers[2]));
  }

  @Override
  public void trim() {
    trim.run();
  }

  @Override
  public boolean remove(String service, String key, String name) {
    return run(
            connection ->
                Jdbc.update(
                    connection,
                    "DELETE FROM " + Schema.REMINDERS + ofServiceByKey(database) + BY_NAME,
                    service,
                    key,
                    name))
        > 0;
  }

  @Override
  public List<StoredReminder> findDue(String service, long nowMillis, int limit) {
    return select(" AND next_try <= ?", "next_try", limit, service, nowMillis);
  }

  @Override
  public LaneTurns findDueInLanes(String service, String from, long nowMillis, int limit) {
    ReminderLanes lanes = new ReminderLanes(database, service);
    return readPage(connection -> lanes.findDue(connection, from, nowMillis, limit));
  }

  @Override
  public List<StoredReminder> recentlyDue(
      String service, long afterMillis, long nowMillis, int limit) {
    String recent = " AND next_try > ? AND next_try <= ? AND failures = 0";
    return select(recent, "next_try DESC", limit, service, afterMillis, nowMillis);
  }

  @Override
  public List<StoredReminder> findScheduledAhead(
      String service, long nowMillis, long maxBackoffMillis, int limit) {
    String ahead =
        " AND next_try > ? AND next_try <= ? AND (CASE WHEN every > 0 THEN due - every ELSE -every END > ?"
            + " OR next_try > due AND next_try > ?)";
    String endOfRange =
        ("SELECT next_try FROM "
                + Schema.REMINDERS
                + " WHERE service = ? AND next_try > ? ORDER BY service, next_try")
            + database.limit(INDEX_PAGE, 1);
    for (long after = nowMillis; after < Long.MAX_VALUE; ) {
      long start = after;
      after =
          readPage(
                  connection ->
                      Jdbc.first(connection, endOfRange, row -> row.getLong(1), service, start))
              .orElse(Long.MAX_VALUE);
      List<StoredReminder> found =
          select(
              ahead,
              "next_try",
              limit,
              service,
              start,
              after,
              nowMillis,
              nowMillis + maxBackoffMillis);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  @Override
  public List<StoredReminder> list(String service, String key, int limit) {
    String message =
        hasOctetLength() ? "CASE WHEN octet_length(message) <= 1024 THEN message END" : "message";
    String rows = "SELECT " + COLUMNS + ", " + message + " AS message FROM " + Schema.REMINDERS;
    // The due time has no index, but differs from the next attempt only while a reminder fails.
    String sql =
        key.isEmpty()
            ? "SELECT * FROM ("
                + rows
                + OF_SERVICE
                + " ORDER BY service, next_try"
                + database.limit(0, INDEX_PAGE)
                + ") earliest ORDER BY due, actor_key, name"
            : rows + ofServiceByKey(database) + " AND actor_key = ? ORDER BY due, name";
    Object[] values = key.isEmpty() ? new Object[] {service} : new Object[] {service, key};
    return run(
        connection ->
            Jdbc.query(connection, sql + database.limit(0, limit), ReminderTable::read, values));
  }

  @Override
  public long countDueBefore(String service, long dueMillis, long latestTryMillis) {
    String sql =
        ("SELECT count(*) FROM (SELECT due FROM " + Schema.REMINDERS)
            + " WHERE service = ? AND next_try <= ? AND due < ? ORDER BY service, next_try"
            + (database.limit(0, MAX_COUNT) + ") overdue");
    Object[] values = {service, latestTryMillis, dueMillis};
    return readPage(connection -> Jdbc.query(connection, sql, row -> row.getLong(1), values))
        .get(0);
  }

  @Override
  public void compareAndSet(StoredReminder reminder, @Nullable StoredReminder next) {
    var unused = apply(List.of(new Change(reminder, next)));
  }

  @Override
  public CompletionStage<?> compareAndSetInBatch(
      StoredReminder reminder, @Nullable StoredReminder next) {
    return batches.add("", List.of(new Change(reminder, next)));
  }

  private boolean apply(List<Change> all) {
    return run(
        connection -> {
          changes.apply(connection, all);
          return true;
        });
  }

  @Override
  public void close() {
    pool.close();
  }

  private List<StoredReminder> select(String condition, String order, int limit, Object... values) {
    // H2 reads an index in order only if the query sorts by all of its columns.
    String indexOrder = (order.endsWith("DESC") ? "service DESC, " : "service, ") + order;
    String page =
        SELECT + OF_SERVICE + condition + " ORDER BY " + indexOrder + database.limit(0, limit);
    String sql = hasOctetLength() ? ByteLimit.upTo(PAGE_BYTES, page, "message", order) : page;
    return readPage(connection -> Jdbc.query(connection, sql, ReminderTable::read, values));
  }

  private <T> T readPage(PooledStatements.Work<T> work) {
    return run(connection -> IndexOrder.run(connection, database, work));
  }

  private boolean hasOctetLength() {
    return database != Database.ORACLE && database != Database.SQLSERVER;
  }

  static StoredReminder read(ResultSet row) throws SQLException {
    return new StoredReminder(
        row.getString("service"),
        row.getString("actor_key"),
        row.getString("name"),
        row.getLong("due"),
        row.getLong("every"),
        row.getLong("next_try"),
        row.getInt("failures"),
        row.getString("message_type"),
        ByteString.fromArrayUnsafe(requireNonNullElse(row.getBytes("message"), new byte[0])));
  }

  private <T> T run(PooledStatements.Work<T> work) {
    try (Connection connection = pool.getConnection()) {
      // A proxy can redirect an open connection, which only the periodic database check detects.
      Optional<JdbcStoreMarkers> markers = JdbcStoreMarkers.of(storeId);
      if (markers.isPresent()) {
        markers.get().requireTrusted();
      }
      return work.execute(connection);
    } catch (SQLException e) {
      if (SqlErrors.isReadOnly(e)) {
        // The server has become a standby. Evict all connections, so that new connections find the
        // primary.
        pool.getHikariPoolMXBean().softEvictConnections();
      }
      throw new IllegalStateException(
          "Failed to access the reminder table: " + SqlErrors.describe(e), e);
    }
  }
}
