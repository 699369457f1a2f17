package io.actormesh.state.consumer;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The statements that remove pending events. An acknowledgement names a range of sequence numbers
 * and the writer of its last event. It therefore affects neither a later event that commits
 * concurrently, nor the events of a key that has been erased and reused. All methods block.
 *
 * <p>The numbered parameters are the consumer, the partition, the key, the first and last sequence
 * numbers, the persistence ID and the writer.
 */
final class Acknowledgements {

  private static final String KEY = "consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3";

  private static final String SAME_WRITER =
      " AND ?7 = (SELECT {writer} FROM {event_journal}"
          + " WHERE {persistenceId} = ?6 AND {sequenceNumber} = ?5)";

  private static final String DELETE =
      "DELETE FROM actormesh_pending WHERE " + KEY + " AND last_number BETWEEN ?4 AND ?5";

  /** The statement that shortens the row whose range continues after the last event. */
  private static final String TRIM =
      "UPDATE actormesh_pending SET first_number = CAST(?5 AS BIGINT) + 1,"
          + " failed_number = CASE WHEN failed_number > ?5 THEN failed_number END"
          + (" WHERE first_number <= ?5 AND " + firstRowWith("last_number > ?5"));

  /** The query that locks the row of the first event, if that event is still pending. */
  private static final String LOCK =
      "SELECT 1 FROM actormesh_pending"
          + (" WHERE first_number <= ?4 AND " + firstRowWith("last_number >= ?4") + SAME_WRITER)
          + " LIMIT 1 FOR UPDATE";

  private static final String COUNT =
      "SELECT sum(least(last_number, CAST(?5 AS BIGINT)) - first_number + 1) FROM actormesh_pending"
          + (" WHERE " + KEY + " AND first_number <= ?5");

  /**
   * The statement that deletes the rows of many keys, and returns the positions of the
   * acknowledgements that are incomplete: a row needs {@link #TRIM}, or a concurrent update such as
   * an operator's retry has changed its address. It uses a lateral subquery and row addresses
   * instead of a join, for which a plan from the time of an empty table would scan the whole
   * backlog.
   */
  private static final String POSTGRESQL_DELETE =
      """
      WITH found AS (
        SELECT p.address, p.last_number <= a.highest AS covered, a.place
          FROM unnest([int], [varchar], [bigint], [bigint], [varchar], [varchar])
              WITH ORDINALITY AS a(part, entity, lowest, highest, id, writer, place),
            LATERAL (SELECT ctid AS address, first_number, last_number FROM actormesh_pending
              WHERE consumer_id = ? AND partition_id = a.part AND entity_key = a.entity
                AND last_number >= a.lowest
              ORDER BY last_number LIMIT a.highest - a.lowest + 1) p
          WHERE p.first_number <= a.highest AND a.writer = (SELECT j.{writer} FROM {event_journal} j
            WHERE j.{persistenceId} = a.id AND j.{sequenceNumber} = a.highest)),
      removed AS (
        DELETE FROM actormesh_pending WHERE ctid = ANY (ARRAY(SELECT address FROM found WHERE covered))
          RETURNING 1)
      SELECT DISTINCT place FROM found
        WHERE NOT covered OR (SELECT count(*) FROM removed) < (SELECT count(*) FROM found WHERE covered)\
      """;

  private final NumberedSql delete = new NumberedSql(DELETE);
  private final NumberedSql trim = new NumberedSql(TRIM);
  private final NumberedSql count = new NumberedSql(COUNT);
  private final NumberedSql checkedDelete;
  private final NumberedSql checkedTrim;
  private final EachRow lock;
  private final @Nullable String postgresDelete;

  Acknowledgements(Database database, SqlTemplate journal) {
    checkedDelete = new NumberedSql(journal.expand(DELETE + SAME_WRITER));
    checkedTrim = new NumberedSql(journal.expand(TRIM + SAME_WRITER));
    lock =
        EachRow.query(
            database, "int int varchar bigint bigint varchar varchar", journal.expand(LOCK));
    postgresDelete = database == Database.POSTGRESQL ? journal.expand(POSTGRESQL_DELETE) : null;
  }

  private static String firstRowWith(String condition) {
    return KEY
        + " AND last_number = (SELECT last_number FROM actormesh_pending"
        + (" WHERE " + KEY + " AND " + condition + PendingKeys.IN_ORDER + " LIMIT 1)");
  }

  /** Removes the acknowledged events, in the connection's transaction if it has one. */
  void acknowledge(Connection connection, RegisteredConsumer consumer, List<Acknowledgement> all)
      throws SQLException {
    if (all.isEmpty()) {
      return;
    }
    if (postgresDelete == null) {
      PooledStatements.Work<int[]> work =
          it -> run(it, checkedTrim, consumer, deleteRows(it, consumer, sorted(all)));
      var unused =
          connection.getAutoCommit()
              ? Jdbc.inTransaction(connection, work)
              : work.execute(connection);
      return;
    }
    EventSource source = consumer.source();
    List<Acknowledgement> incomplete =
        Jdbc.query(
            connection,
            postgresDelete,
            row -> all.get(row.getInt(1) - 1),
            all.stream().mapToInt(each -> source.partitionOf(each.key())).toArray(),
            all.stream().map(Acknowledgement::key).toArray(String[]::new),
            all.stream().mapToLong(Acknowledgement::first).toArray(),
            all.stream().mapToLong(each -> each.last().sequenceNumber()).toArray(),
            all.stream().map(each -> source.persistenceId(each.key())).toArray(String[]::new),
            all.stream().map(each -> each.last().writer()).toArray(String[]::new),
            consumer.id());
    run(connection, checkedDelete, consumer, sorted(incomplete));
    run(connection, checkedTrim, consumer, sorted(incomplete));
  }

  /** Applies the acknowledgements whose first event is still pending, and returns their keys. */
  Set<String> acknowledgeExclusively(
      Connection transaction, RegisteredConsumer consumer, List<Acknowledgement> all)
      throws SQLException {
    List<Acknowledgement> sorted = sorted(all);
    List<Object[]> rows = sorted.stream().map(each -> values(consumer, each)).toList();
    List<Acknowledgement> accepted =
        lock.read(transaction, rows, row -> true).stream()
            .map(it -> sorted.get(it.index()))
            .toList();
    acknowledge(transaction, consumer, accepted);
    return Set.copyOf(accepted.stream().map(Acknowledgement::key).toList());
  }

  /** Implements {@link ConsumerStore#skip}. */
  long skip(Connection transaction, RegisteredConsumer consumer, String key, long upTo)
      throws SQLException {
    // TRIM adds 1 to the number, which must not overflow.
    EventPosition last = new EventPosition(Math.min(upTo, Long.MAX_VALUE - 1), "");
    Acknowledgement range = new Acknowledgement(key, 0, last);
    Object[] arguments = arguments(count, consumer, range);
    long skipped = Jdbc.query(transaction, count.text(), row -> row.getLong(1), arguments).get(0);
    run(transaction, delete, consumer, List.of(range));
    run(transaction, trim, consumer, List.of(range));
    if (skipped > 0) {
      LaneRows.unassign(transaction, consumer, key);
    }
    return skipped;
  }

  /**
   * Runs a deletion, and returns the acknowledgements that may still need {@link #TRIM}. Usually
   * each event has had its own row, so that no range continues after the last event.
   */
  private List<Acknowledgement> deleteRows(
      Connection connection, RegisteredConsumer consumer, List<Acknowledgement> all)
      throws SQLException {
    int[] deleted = run(connection, checkedDelete, consumer, all);
    return IntStream.range(0, deleted.length)
        .filter(i -> deleted[i] <= all.get(i).last().sequenceNumber() - all.get(i).first())
        .mapToObj(all::get)
        .toList();
  }

  /** Sorts by key, so that concurrent transactions lock rows in the same order. */
  private static List<Acknowledgement> sorted(List<Acknowledgement> all) {
    return all.stream().sorted(Comparator.comparing(Acknowledgement::key)).toList();
  }

  @CanIgnoreReturnValue
  private static int[] run(
      Connection connection,
      NumberedSql sql,
      RegisteredConsumer consumer,
      List<Acknowledgement> all)
      throws SQLException {
    return Jdbc.batch(
        connection, sql.text(), all.stream().map(each -> arguments(sql, consumer, each)).toList());
  }

  private static Object[] arguments(
      NumberedSql sql, RegisteredConsumer consumer, Acknowledgement range) {
    return sql.arguments(values(consumer, range));
  }

  private static Object[] values(RegisteredConsumer consumer, Acknowledgement range) {
    return new Object[] {
      consumer.id(),
      consumer.source().partitionOf(range.key()),
      range.key(),
      range.first(),
      range.last().sequenceNumber(),
      consumer.source().persistenceId(range.key()),
      range.last().writer()
    };
  }
}
