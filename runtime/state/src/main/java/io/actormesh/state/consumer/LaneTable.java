package io.actormesh.state.consumer;

import static io.actormesh.state.schema.LaneSchema.CLAIMED;
import static io.actormesh.state.schema.LaneSchema.READY;
import static io.actormesh.state.schema.LaneSchema.RETRY;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import io.actormesh.throttle.Rate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The limits, pauses, rates and locks of lanes. All methods block. */
final class LaneTable {

  /** The value of a queue's head time if the queue is empty. */
  static final long NEVER = Long.MAX_VALUE;

  /**
   * A time for each queue of a lane, in milliseconds since the epoch.
   *
   * @param claimed an expiry of a claim
   */
  record Times(long ready, long retry, long claimed) {

    static final Times START = new Times(0, 0, 0);

    long of(int queue) {
      return queue == READY ? ready : queue == RETRY ? retry : claimed;
    }
  }

  /**
   * The stored state of a lane.
   *
   * @param running the number of unexpired claims
   * @param expiry the first expiry of those claims
   * @param heads the times of the first events in the queues
   */
  record State(
      Optional<LaneLimits> limits,
      boolean paused,
      long tat,
      long permittedAt,
      int running,
      long expiry,
      Times heads) {}

  /** The number of changed rows after which up to twice as many expired rows are deleted. */
  private static final int PURGE_INTERVAL = 500;

  /** The offset of the first key of advisory locks, which avoids an application's small keys. */
  private static final int LOCK_SPACE = 0x6C61_0000;

  private static final String QUEUE =
      " FROM actormesh_pending WHERE lane_partition = ?1 AND lane = ?2 AND lane_queue = ";

  private static final String STATE =
      "SELECT concurrency, rate_permits, rate_period, rate_burst, paused, rate_tat, permitted_at,"
          + (" running, expiry, " + head(READY) + ", " + head(RETRY) + ", " + head(CLAIMED))
          + (" FROM (SELECT count(*) AS running, coalesce(min(ready_at), " + NEVER + ") AS expiry")
          + (QUEUE + CLAIMED + " AND ready_at > ?4) c")
          + " LEFT JOIN actormesh_lane l ON l.consumer_id = ?3 AND l.lane = ?2 LIMIT 1";

  private static final String TRY_LOCK =
      SqlTemplate.expandArrays(
          "SELECT pg_try_advisory_xact_lock(?, hash), "
              + IndexOrder.SETTINGS
              + " FROM unnest([int]) hash");

  private static final String EXPIRED = LaneSchema.UNCONFIGURED + " AND rate_tat < ?";

  private final boolean postgres;
  private final EachRow state;
  private final AtomicInteger changes = new AtomicInteger();

  LaneTable(Database database) {
    postgres = database == Database.POSTGRESQL;
    state = EachRow.query(database, "bigint varchar int bigint bigint bigint bigint", STATE);
  }

  private static String head(int queue) {
    return ("coalesce((SELECT ready_at" + QUEUE + queue + " AND ready_at >= ?" + (5 + queue))
        + (LaneSchema.IN_ORDER + " LIMIT 1), " + NEVER + ")");
  }

  /** Excludes other changes of a consumer's lanes in H2, which cannot lock a missing row. */
  void lockInH2(Connection transaction, RegisteredConsumer consumer) throws SQLException {
    if (!postgres) {
      var unused = ConsumerRegistry.lock(transaction, consumer.id());
    }
  }

  /**
   * Locks the lanes that no other transaction has locked, and returns which. A frozen node
   * therefore delays only its own lanes. It also applies the settings of {@link IndexOrder}.
   */
  List<Boolean> tryLock(Connection transaction, RegisteredConsumer consumer, List<String> lanes)
      throws SQLException {
    lockInH2(transaction, consumer);
    int[] hashes = lanes.stream().mapToInt(String::hashCode).toArray();
    return postgres
        ? Jdbc.query(
            transaction, TRY_LOCK, row -> row.getBoolean(1), LOCK_SPACE + consumer.id(), hashes)
        : Collections.nCopies(lanes.size(), true);
  }

  /**
   * Returns the states of lanes.
   *
   * @param from the times before which the events of a lane are ignored
   */
  List<State> read(
      Connection connection,
      RegisteredConsumer consumer,
      List<String> lanes,
      Function<String, Times> from,
      long now)
      throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    for (String lane : lanes) {
      long partition = LaneSchema.partition(consumer, lane);
      Times at = from.apply(lane);
      rows.add(new Object[] {partition, lane, consumer.id(), now, at.ready, at.retry, at.claimed});
    }
    return state.read(connection, rows, LaneTable::toState).stream()
        .map(EachRow.Result::value)
        .toList();
  }

  private static State toState(ResultSet row) throws SQLException {
    Optional<Rate> rate =
        row.getLong(2) == 0
            ? Optional.empty()
            : Optional.of(
                new Rate(row.getLong(2), Duration.ofNanos(row.getLong(3)), row.getLong(4)));
    return new State(
        row.getInt(1) == 0 ? Optional.empty() : Optional.of(new LaneLimits(row.getInt(1), rate)),
        row.getBoolean(5),
        row.getLong(6),
        row.getLong(7),
        row.getInt(8),
        row.getLong(9),
        new Times(row.getLong(10), row.getLong(11), row.getLong(12)));
  }

  /** Locks a lane, and waits for it if necessary. */
  void lock(Connection transaction, RegisteredConsumer consumer, String lane) throws SQLException {
    lockInH2(transaction, consumer);
    if (postgres) {
      String sql = "SELECT pg_advisory_xact_lock(?, ?)";
      Jdbc.run(transaction, sql, LOCK_SPACE + consumer.id(), lane.hashCode());
    }
  }

  /** Sets some columns of a locked lane. */
  void configure(
      Connection transaction,
      RegisteredConsumer consumer,
      String lane,
      List<String> columns,
      List<@Nullable Object> values,
      long now)
      throws SQLException {

    Object[] row = Stream.concat(values.stream(), Stream.of(consumer.id(), lane)).toArray();
    write(transaction, consumer, columns, Collections.singletonList(row), now);
  }

  /**
   * Sets columns of locked lanes, and now and then deletes the rows that have expired. It must be
   * the last change of its transaction, because another one may wait for a deleted row.
   *
   * @param rows the values of the columns, followed by the consumer's ID and the lane
   */
  void write(
      Connection transaction,
      RegisteredConsumer consumer,
      List<String> columns,
      List<Object[]> rows,
      long now)
      throws SQLException {
    int[] updated =
        Jdbc.batch(
            transaction,
            ("UPDATE actormesh_lane SET " + String.join(" = ?, ", columns) + " = ?")
                + " WHERE consumer_id = ? AND lane = ?",
            rows);
    Jdbc.batch(
        transaction,
        ("INSERT INTO actormesh_lane (" + String.join(", ", columns) + ", consumer_id, lane)")
            + (" VALUES (" + "?, ".repeat(columns.size()) + "?, ?)"),
        IntStream.range(0, rows.size()).filter(i -> updated[i] == 0).mapToObj(rows::get).toList());
    if (changes.addAndGet(rows.size()) >= PURGE_INTERVAL) {
      int limit = 2 * changes.getAndSet(0);
      Jdbc.update(
          transaction,
          postgres
              ? "DELETE FROM actormesh_lane WHERE ctid = ANY (ARRAY(SELECT ctid FROM actormesh_lane"
                  + (" WHERE " + EXPIRED + " ORDER BY rate_tat LIMIT ? FOR UPDATE SKIP LOCKED))")
              : ("DELETE FROM actormesh_lane WHERE " + EXPIRED)
                  + (" AND consumer_id = " + consumer.id() + " FETCH FIRST ? ROWS ONLY"),
          Duration.ofMillis(now).toNanos(),
          limit);
    }
  }
}
