package io.actormesh.state.consumer;

import static io.actormesh.state.schema.LaneSchema.CLAIMED;
import static io.actormesh.state.schema.LaneSchema.READY;
import static io.actormesh.state.schema.LaneSchema.RETRY;

import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.LaneStore.Assignment;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Failed;
import io.actormesh.runtime.state.LaneStore.Handled;
import io.actormesh.runtime.state.LaneStore.Outcome;
import io.actormesh.runtime.state.LaneStore.Place;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.EachRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The statements that move pending rows into, within and out of their lanes. The first parameters
 * are the consumer, the partition, the key and a sequence number. All methods block.
 */
final class LaneRows {

  /** A row in a lane, with the token of its latest claim. */
  record Entry(PendingKey pending, Place place, long token, boolean hiddenAttempt) {

    /** Returns a new claim. The row of an expired claim returns to the head of its lane. */
    Claim claim(long newToken, long startAt) {
      boolean expired = place.queue() == CLAIMED;
      return new Claim(
          pending,
          pending.lane().orElseThrow(),
          newToken,
          hiddenAttempt || expired,
          Instant.ofEpochMilli(startAt),
          expired ? new Place(place.row(), READY, pending.since().toEpochMilli()) : place);
    }
  }

  /** The time by which a new row can precede its assignment, to keep the order of the commits. */
  static final long MAX_BACKDATING_MILLIS = 1000;

  private static final String TYPES = "int int varchar bigint";
  private static final String KEY = "consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3";
  private static final String FIRST_FROM =
      " FROM actormesh_pending WHERE "
          + KEY
          + " AND last_number >= ?4"
          + PendingKeys.IN_ORDER
          + " LIMIT 1";
  private static final String IS_FIRST =
      KEY + " AND last_number = (SELECT last_number" + FIRST_FROM + ")";
  private static final String UNCHANGED =
      KEY + " AND last_number = ?4 AND claim_token = ?5 AND lane_queue = ?6";
  private static final String NO_LANE =
      "lane = NULL, lane_partition = NULL, lane_queue = NULL, ready_at = NULL";
  private static final String SELECT =
      "SELECT "
          + PendingKeys.COLUMNS
          + ", last_number, lane_queue, ready_at, claim_token, hidden_attempt";

  private static final NumberedSql UNASSIGN =
      new NumberedSql(
          ("UPDATE actormesh_pending SET " + NO_LANE)
              + (", hidden_attempt = (hidden_attempt OR lane_queue = " + CLAIMED + ")")
              + (" WHERE lane_queue >= 0 AND " + IS_FIRST));

  private final Acknowledgements acknowledgements;
  private final EachRow assign;
  private final EachRow move;
  private final EachRow delete;
  private final EachRow leave;
  private final EachRow first;
  private final EachRow queue;

  LaneRows(Database database, Acknowledgements acknowledgements) {
    this.acknowledgements = acknowledgements;
    assign =
        EachRow.change(
            database,
            TYPES + " bigint varchar bigint boolean bigint bigint",
            ("lane = ?6, lane_partition = ?7, lane_queue = " + READY)
                + ", claim_token = coalesce(claim_token, 0),"
                + " hidden_attempt = (?8 OR hidden_attempt IS TRUE), ready_at = greatest(?9,"
                + " CASE WHEN failed_number > 0 THEN next_attempt ELSE least(since, ?10) END)",
            IS_FIRST + " AND lane IS NULL AND (?4 > 0 OR first_number = ?5)");
    move =
        EachRow.change(
            database,
            TYPES + " bigint int bigint int bigint boolean",
            "claim_token = ?7, lane_queue = ?8, ready_at = ?9, hidden_attempt = ?10",
            UNCHANGED);
    delete = EachRow.change(database, TYPES + " bigint int", null, UNCHANGED);
    leave =
        EachRow.change(
            database, TYPES + " bigint int", NO_LANE + ", hidden_attempt = NULL", UNCHANGED);
    first = EachRow.query(database, TYPES, SELECT + FIRST_FROM);
    queue =
        EachRow.query(
            database,
            "bigint varchar int bigint int",
            SELECT
                + " FROM actormesh_pending WHERE lane_partition = ?1 AND lane = ?2"
                + (" AND lane_queue = ?3 AND ready_at >= ?4" + LaneSchema.IN_ORDER + " LIMIT ?5"));
  }

  /** Takes a key out of its lane, because another event is becoming its first one. */
  static void unassign(Connection transaction, RegisteredConsumer consumer, String key)
      throws SQLException {
    Jdbc.update(transaction, UNASSIGN.text(), UNASSIGN.arguments(at(consumer, key, 0)));
  }

  void assign(Connection connection, RegisteredConsumer consumer, List<Assignment> all, long now)
      throws SQLException {
    assign.tryChange(
        connection,
        all.stream()
            .map(each -> assignment(consumer, each, 0, now - MAX_BACKDATING_MILLIS, now))
            .toList());
  }

  /** Returns the arguments of an assignment. If {@code from} is set, any next event matches. */
  private static Object[] assignment(
      RegisteredConsumer consumer, Assignment event, long from, long earliest, long now) {
    long partition = LaneSchema.partition(consumer, event.lane());
    Object[] rest = {
      event.sequenceNumber(), event.lane(), partition, event.hiddenAttempt(), earliest, now
    };
    return at(consumer, event.key(), from, rest);
  }

  /** Returns the first rows of keys, including those without a lane. */
  List<Entry> first(Connection connection, RegisteredConsumer consumer, Map<String, Long> from)
      throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    from.forEach((key, number) -> rows.add(at(consumer, key, number)));
    return first.read(connection, rows, LaneRows::toEntry).stream()
        .map(EachRow.Result::value)
        .toList();
  }

  /**
   * Returns the first rows of queues.
   *
   * @param ranges the lane's partition, the lane, the queue, the earliest time and the limit
   */
  List<EachRow.Result<Entry>> queues(Connection connection, List<Object[]> ranges)
      throws SQLException {
    return queue.read(connection, ranges, LaneRows::toEntry);
  }

  private static Entry toEntry(ResultSet row) throws SQLException {
    return new Entry(
        PendingKeys.toPendingKey(row),
        new Place(row.getLong("last_number"), row.getInt("lane_queue"), row.getLong("ready_at")),
        row.getLong("claim_token"),
        row.getBoolean("hidden_attempt"));
  }

  /** Stores the claims whose rows are unchanged since they were read, and returns them. */
  List<Claim> claim(
      Connection connection,
      RegisteredConsumer consumer,
      Map<Claim, Entry> claims,
      Duration duration)
      throws SQLException {
    List<Claim> all = List.copyOf(claims.keySet());
    List<Object[]> rows = new ArrayList<>();
    claims.forEach(
        (claim, entry) -> {
          long expiry = claim.startAt().plus(duration).toEpochMilli();
          Object[] change = {
            entry.token, entry.place.queue(), claim.token(), CLAIMED, expiry, claim.hiddenAttempt()
          };
          rows.add(at(consumer, entry.pending.key(), entry.place.row(), change));
        });
    return move.tryChange(connection, rows).stream().mapToObj(all::get).toList();
  }

  /** Returns whether an outcome takes only the deletion of its row. */
  static boolean isDeletion(Outcome outcome) {
    return outcome instanceof Handled handled && endsWithRow(handled) && !handled.keepLane();
  }

  private static boolean endsWithRow(Handled handled) {
    return handled.last().sequenceNumber() == handled.claim().place().row();
  }

  /**
   * Stores outcomes. It needs a transaction unless each one {@linkplain #isDeletion is a deletion}.
   */
  void finish(Connection connection, RegisteredConsumer consumer, List<Outcome> outcomes, long now)
      throws SQLException {
    List<Handled> whole = new ArrayList<>();
    List<Handled> ranges = new ArrayList<>();
    List<Outcome> staying = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Handled handled) {
        (endsWithRow(handled) ? whole : ranges).add(handled);
      } else {
        staying.add(outcome);
      }
    }
    List<Object[]> moves = staying.stream().map(each -> returned(consumer, each, now)).toList();
    for (int index : move.change(connection, moves).stream().toArray()) {
      if (staying.get(index) instanceof Failed failed) {
        DeliveryFailures.record(
            connection, consumer, failed.claim().pending().key(), failed.failure());
      }
    }
    List<Handled> left = end(connection, leave, consumer, ranges);
    var unused =
        acknowledgements.acknowledgeExclusively(
            connection, consumer, left.stream().map(LaneRows::acknowledgement).toList());
    List<Object[]> successors = new ArrayList<>();
    for (List<Handled> ended : List.of(left, end(connection, delete, consumer, whole))) {
      for (Handled handled : ended) {
        if (handled.keepLane()) {
          long next = handled.last().sequenceNumber() + 1;
          Claim claim = handled.claim();
          var event = new Assignment(claim.pending().key(), next, claim.lane(), false);
          successors.add(assignment(consumer, event, next, now, now));
        }
      }
    }
    assign.tryChange(connection, successors);
  }

  private static Acknowledgement acknowledgement(Handled handled) {
    PendingKey pending = handled.claim().pending();
    return new Acknowledgement(pending.key(), pending.first(), handled.last());
  }

  /** Runs a statement for each claim, and returns the outcomes whose claims were current. */
  private static List<Handled> end(
      Connection connection, EachRow statement, RegisteredConsumer consumer, List<Handled> all)
      throws SQLException {
    List<Object[]> rows = all.stream().map(each -> moved(consumer, each.claim(), 0, 0)).toList();
    return statement.change(connection, rows).stream().mapToObj(all::get).toList();
  }

  private static Object[] returned(RegisteredConsumer consumer, Outcome outcome, long now) {
    Claim claim = outcome.claim();
    if (outcome instanceof Failed failed) {
      long readyAt = Math.max(now, failed.failure().nextAttempt().toEpochMilli());
      return moved(consumer, claim, failed.failure().attempts() > 1 ? RETRY : READY, readyAt);
    }
    return moved(consumer, claim, claim.place().queue(), claim.place().readyAt());
  }

  private static Object[] moved(RegisteredConsumer consumer, Claim claim, int queue, long time) {
    Object[] change = {claim.token(), CLAIMED, claim.token(), queue, time, claim.hiddenAttempt()};
    return at(consumer, claim.pending().key(), claim.place().row(), change);
  }

  private static Object[] at(RegisteredConsumer consumer, String key, long number, Object... rest) {
    Object[] row = {consumer.id(), consumer.source().partitionOf(key), key, number};
    return Stream.concat(Arrays.stream(row), Arrays.stream(rest)).toArray();
  }
}
