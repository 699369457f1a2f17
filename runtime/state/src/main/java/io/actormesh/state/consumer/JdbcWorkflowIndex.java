package io.actormesh.state.consumer;

import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.state.journal.FailedRows;
import io.actormesh.state.reminder.ReminderTable;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.RetryColumns;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.ScanCache;
import io.actormesh.state.sql.Signals;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The {@link WorkflowIndex} over the tables of pending events and of reminders. */
final class JdbcWorkflowIndex implements WorkflowIndex {

  /** The source of connections. */
  interface Runner {
    <T> T run(PooledStatements.Work<T> work);
  }

  private static final String IS_DUE = "name = '" + WorkflowProtocol.REMINDER + "'";

  /** The maximum number of reminders that a count reads. Every retained instance has one. */
  private static final int MAX_REMINDERS = 5_000_000;

  /** The maximum number of reminders or failed instances that a count with a deadline reads. */
  private static final int MAX_PROMPT_ROWS = 200_000;

  /** The query has no order, so that no plan sorts the rows, even with outdated statistics. */
  private static final String COUNT_REMINDERS =
      ("SELECT count(*), count(CASE WHEN " + IS_DUE + " THEN 1 END)")
          + " FROM (SELECT name FROM actormesh_reminder WHERE service = ? LIMIT ?) r";

  private static final String COUNT_FAILED =
      "SELECT count(*) FROM (SELECT 1 AS one FROM "
          + FailedRows.TABLE
          + " WHERE service = ? LIMIT ?) f";

  /**
   * Merges one page of each partition, which the primary key has in order. The partitions are read
   * from the rows, because a repartitioning leaves rows beyond the consumer's number.
   */
  private static final NumberedSql POSTGRESQL_IDS =
      idsQuery(
          """
          WITH RECURSIVE parts(part) AS (SELECT -1 UNION ALL
            SELECT (SELECT partition_id FROM actormesh_pending
                WHERE consumer_id = ?1 AND partition_id > part ORDER BY partition_id LIMIT 1)
              FROM parts WHERE part IS NOT NULL)
          SELECT id FROM parts, LATERAL (SELECT DISTINCT entity_key AS id FROM actormesh_pending
            WHERE consumer_id = ?1 AND partition_id = part AND entity_key > ?3 ORDER BY id LIMIT ?4) p\
          """,
          "actor_key COLLATE \"C\"");

  private static final NumberedSql H2_IDS =
      idsQuery(
          "SELECT DISTINCT entity_key AS id FROM actormesh_pending WHERE consumer_id = ?1 AND entity_key > ?3",
          "actor_key");

  private record Count(long rows, long running, long stuck, boolean interrupted) {
    Count plus(Count other) {
      return new Count(
          rows + other.rows,
          running + other.running,
          stuck + other.stuck,
          interrupted || other.interrupted);
    }
  }

  private final Database database;
  private final InstantSource clock;
  private final Runner runner;
  private final Signals signals;
  private final ScanCache<Counts> counts;
  private final JdbcFailedIndex failed;

  /** The key of a pending row, in the collation of the reminder table. */
  private final String pendingKey;

  JdbcWorkflowIndex(Database database, InstantSource clock, Runner runner, Signals signals) {
    this.signals = signals;
    this.database = database;
    this.clock = clock;
    this.runner = runner;
    this.counts = new ScanCache<>(clock);
    this.failed = new JdbcFailedIndex(database, runner);
    this.pendingKey =
        "entity_key" + (database == Database.POSTGRESQL ? " COLLATE \"default\"" : "");
  }

  @Override
  public Counted<Counts> count(RegisteredConsumer consumer, Instant deadline) {
    return runner.run(
        connection ->
            counts.get(consumer.id(), deadline, () -> scan(connection, consumer, deadline)));
  }

  private ScanCache.Scan<Counts> scan(
      Connection connection, RegisteredConsumer consumer, Instant deadline) throws SQLException {
    boolean prompt = !deadline.equals(Counted.NO_DEADLINE);
    Count pending = countPending(connection, consumer, deadline);
    Count all = pending.plus(countWaiting(connection, consumer, prompt));
    long maxFailures = prompt ? MAX_PROMPT_ROWS : Long.MAX_VALUE;
    String service = consumer.source().service();
    long failures = countFailed(connection, service, maxFailures);
    long retrying = countFailed(connection, FailedRows.retrying(service), maxFailures);
    long running = all.running();
    if (failures == maxFailures) {
      // Any of the reminders may belong to a failed instance.
      running = pending.running();
    } else if (failures > 0 && running > pending.running()) {
      running = Math.max(pending.running(), running - countFailedWithLimit(connection, consumer));
    }
    return new ScanCache.Scan<>(
        new Counts(Math.max(running, retrying), retrying, all.stuck(), failures),
        all.rows() + failures + retrying,
        all.interrupted() || failures == maxFailures || retrying == maxFailures);
  }

  private static long countFailed(Connection connection, String service, long limit)
      throws SQLException {
    return Jdbc.query(connection, COUNT_FAILED, row -> row.getLong(1), service, limit).get(0);
  }

  @Override
  public Optional<Long> recentlyWaiting(RegisteredConsumer consumer) {
    String service = database.literal(consumer.source().service());
    String anyFailed =
        "SELECT 1 FROM "
            + FailedRows.TABLE
            + " WHERE service = "
            + service
            + " ORDER BY ordinal LIMIT 1";
    boolean noneFailed =
        signals
            .readIfAccessible(FailedRows.TABLE, "SELECT count(*) FROM (" + anyFailed + ") f")
            .equals(Optional.of("0"));
    return signals
        .read(
            ("SELECT count(CASE WHEN " + IS_DUE + " THEN 1 END) FROM (SELECT name")
                + (" FROM actormesh_reminder WHERE service = "
                    + service
                    + " LIMIT "
                    + PendingPages.ROWS)
                + (") r HAVING count(*) < " + PendingPages.ROWS))
        .filter(waiting -> noneFailed)
        .map(Long::valueOf);
  }

  @Override
  public FailedIndex failed() {
    return failed;
  }

  /** Counts the instances with pending events, except those that {@link #countWaiting} counts. */
  private Count countPending(Connection connection, RegisteredConsumer consumer, Instant deadline)
      throws SQLException {
    String aggregates =
        // A job in a lane waits for no reminder, which saves a lookup for each row of a large
        // backlog.
        "count(*) AS row_count, count(DISTINCT CASE WHEN lane IS NOT NULL THEN entity_key"
            + " WHEN NOT EXISTS (SELECT 1"
            + " FROM actormesh_reminder r WHERE r.service ="
            + (" (SELECT service FROM actormesh_consumer WHERE id = ?1) AND r." + IS_DUE)
            + (" AND r.actor_key = p." + pendingKey + ") THEN entity_key END) AS running,")
            + (" count(DISTINCT CASE WHEN " + isStuck() + " THEN entity_key END) AS stuck");
    Count count = new Count(0, 0, 0, false);
    var pages = new PendingPages(database, consumer.id(), aggregates);
    do {
      count =
          count.plus(
              pages.next(
                  connection,
                  row -> new Count(row.getLong(4), row.getLong(5), row.getLong(6), false)));
    } while (pages.hasNext() && clock.instant().isBefore(deadline));
    if (!pages.hasNext()) {
      return count;
    }
    long stuck = DeliveryFailures.countFirst(connection, consumer.id(), isStuck());
    return new Count(count.rows(), count.running(), Math.max(count.stuck(), stuck), true);
  }

  /** Counts the failed instances that have a reminder for the limit of {@code giveUpAfter}. */
  private static long countFailedWithLimit(Connection connection, RegisteredConsumer consumer)
      throws SQLException {
    String sql =
        "SELECT count(CASE WHEN EXISTS (SELECT 1 FROM actormesh_reminder r WHERE r.service = f.service"
            + (" AND r.actor_key = f.entity_key AND r." + IS_DUE + ") THEN 1 END)")
            + (" FROM " + FailedRows.TABLE + " f WHERE service = ?");
    return Jdbc.query(connection, sql, row -> row.getLong(1), consumer.source().service()).get(0);
  }

  private static Count countWaiting(
      Connection connection, RegisteredConsumer consumer, boolean prompt) throws SQLException {
    return Jdbc.query(
            connection,
            COUNT_REMINDERS,
            row ->
                new Count(
                    row.getLong(1), row.getLong(2), 0, prompt && row.getLong(1) == MAX_PROMPT_ROWS),
            consumer.source().service(),
            prompt ? MAX_PROMPT_ROWS : MAX_REMINDERS)
        .get(0);
  }

  @Override
  public List<String> ids(RegisteredConsumer consumer, boolean onlyStuck, String after, int limit) {
    if (onlyStuck) {
      String sql =
          "SELECT DISTINCT entity_key FROM actormesh_pending WHERE consumer_id = ? AND "
              + isStuck()
              + " AND entity_key > ? ORDER BY entity_key LIMIT ?";
      return runner.run(connection -> Jdbc.strings(connection, sql, consumer.id(), after, limit));
    }
    NumberedSql sql = database == Database.POSTGRESQL ? POSTGRESQL_IDS : H2_IDS;
    Object[] arguments = sql.arguments(consumer.id(), consumer.source().service(), after, limit);
    return runner.run(
        connection ->
            IndexOrder.run(connection, database, it -> Jdbc.strings(it, sql.text(), arguments)));
  }

  /**
   * Returns the query for a page of the IDs that have a pending row or a reminder.
   *
   * @param reminderKey the key of a reminder, in the collation of the pending rows
   */
  private static NumberedSql idsQuery(String pendingIds, String reminderKey) {
    String page = " ORDER BY id LIMIT ?4";
    return new NumberedSql(
        ("SELECT id FROM ((" + pendingIds + page + ") UNION (SELECT " + reminderKey + " AS id")
            + (" FROM actormesh_reminder WHERE service = ?2 AND " + IS_DUE)
            + (" AND " + reminderKey + " > ?3" + page + ")) k" + page));
  }

  @Override
  public Progress progress(RegisteredConsumer consumer, String id) {
    String stuck = "SELECT 1 FROM actormesh_pending WHERE " + PendingKeys.KEY + " AND " + isStuck();
    return runner.run(
        connection -> {
          Optional<DeliveryFailure> failure =
              PendingKeys.first(connection, consumer, id).flatMap(PendingKey::failure);
          return new Progress(
              failure,
              failure.isPresent()
                  && Jdbc.exists(
                      connection, stuck, consumer.id(), consumer.source().partitionOf(id), id),
              Jdbc.first(
                  connection,
                  "SELECT due FROM actormesh_reminder"
                      + ReminderTable.ofServiceByKey(database)
                      + " AND actor_key = ? AND "
                      + IS_DUE,
                  row -> Instant.ofEpochMilli(row.getLong(1)),
                  consumer.source().service(),
                  id));
        });
  }

  /** Returns the condition that selects the pending row of a stuck instance. */
  private String isStuck() {
    // The age of a row in a lane includes its wait for a turn. Ten attempts take about a minute.
    return ("failed_number > 0 AND ((since <= " + clock.instant().minus(STUCK_AFTER).toEpochMilli())
        + " AND (lane IS NULL OR attempts >= 10))"
        + (" OR (stuck AND " + RetryColumns.CURRENT + "))");
  }
}
