package io.actormesh.state.consumer;

import io.actormesh.runtime.replay.RetryMarks;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.schema.RetryColumns;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.RowRange;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Access to the failures of deliveries. A failure is stored in the pending row of its event, so it
 * disappears with that row. All methods block.
 */
final class DeliveryFailures {

  /** The condition that selects a consumer's failures. It matches the index on failed rows. */
  static final String FAILED = "consumer_id = ? AND failed_number > 0";

  private static final String RECORD =
      "UPDATE actormesh_pending SET " + String.join(" = ?, ", RetryColumns.NAMES) + " = ?";

  /** The clause that selects the row of an event. */
  private static final NumberedSql OF_EVENT =
      new NumberedSql(
          """
          WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3 AND first_number <= ?4
            AND last_number = (SELECT last_number FROM actormesh_pending
              WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3 AND last_number >= ?4
              ORDER BY consumer_id, partition_id, entity_key, last_number LIMIT 1)\
          """);

  private static final String PAGE =
      PendingKeys.SELECT + FAILED + " AND entity_key > ? ORDER BY entity_key, last_number LIMIT ?";

  /** The start of an update that makes an unclaimed row of a lane ready at a time. */
  private static final String READY_AT =
      ("UPDATE actormesh_pending SET ready_at = CASE WHEN lane_queue < " + LaneSchema.CLAIMED)
          + " THEN ? ELSE ready_at END,"
          + (" lane_queue = CASE WHEN lane_queue = " + LaneSchema.RETRY)
          + (" THEN " + LaneSchema.READY + " ELSE lane_queue END,");

  /** The statement keeps a request to reevaluate in format 1, which is also due. */
  private static final String RETRY_ALL =
      READY_AT
          + " next_attempt = CASE WHEN next_attempt = "
          + RetryMarks.REEVALUATE_MILLIS
          + " THEN next_attempt ELSE 0 END WHERE "
          + FAILED;

  /** The statement also makes the request in format 1, for a failure of that format. */
  private static final String REEVALUATE =
      READY_AT
          + " reevaluate = TRUE, next_attempt = "
          + RetryMarks.REEVALUATE_MILLIS
          + " WHERE "
          + FAILED
          + " AND entity_key = ?";

  private static final String END_OF_STEP =
      ("SELECT entity_key FROM actormesh_pending WHERE " + FAILED)
          + (" AND entity_key > ? ORDER BY entity_key LIMIT 1 OFFSET " + RowRange.STEP);

  /**
   * The oldest row of a key that is not parked. A failure is stored in the key's first row, and the
   * first failures may be transient.
   */
  private static final String OLDEST_PROGRESSING =
      "min(CASE WHEN coalesce((SELECT CASE WHEN f.failed_number > 0 THEN f.attempts END"
          + " FROM actormesh_pending f WHERE f.consumer_id = p.consumer_id"
          + " AND f.partition_id = p.partition_id AND f.entity_key = p.entity_key"
          + " ORDER BY f.consumer_id, f.partition_id, f.entity_key, f.last_number LIMIT 1), 0) <= 3"
          + " THEN since END) AS oldest";

  private DeliveryFailures() {}

  static void record(
      Connection connection, RegisteredConsumer consumer, String key, DeliveryFailure failure)
      throws SQLException {
    List<@Nullable Object> arguments = new ArrayList<>(RetryColumns.valuesOf(failure));
    Collections.addAll(
        arguments,
        OF_EVENT.arguments(
            consumer.id(), consumer.source().partitionOf(key), key, failure.sequenceNumber()));
    Jdbc.update(connection, RECORD + " " + OF_EVENT.text(), arguments.toArray());
  }

  /**
   * Counts the failing keys that meet a condition, among the first {@link PendingPages#ROWS}
   * failures. It uses their index, so it finds the failures that an interrupted scan has not
   * reached.
   */
  static long countFirst(Connection connection, int consumerId, String condition)
      throws SQLException {
    String sql =
        ("SELECT count(DISTINCT CASE WHEN " + condition + " THEN entity_key END) FROM (SELECT *")
            + (" FROM actormesh_pending WHERE " + FAILED + " LIMIT " + PendingPages.ROWS + ") f");
    return Jdbc.query(connection, sql, row -> row.getLong(1), consumerId).get(0);
  }

  /** Implements {@link ConsumerStore#failingKeys}. */
  static List<PendingKey> page(Connection connection, int consumerId, String afterKey, int limit)
      throws SQLException {
    Map<String, PendingKey> keys = new LinkedHashMap<>();
    // A key has a second failure until the acknowledgement of the first event is stored.
    Jdbc.query(connection, PAGE, PendingKeys::toPendingKey, consumerId, afterKey, limit)
        .forEach(row -> keys.put(row.key(), row));
    return List.copyOf(keys.values());
  }

  static boolean retry(Connection connection, int consumerId, String key, long now)
      throws SQLException {
    return Jdbc.update(connection, RETRY_ALL + " AND entity_key = ?", now, consumerId, key) > 0;
  }

  /** Ends the backoff of all keys in steps, so that it never locks many rows. */
  static int retryAll(Connection connection, Database database, int consumerId, long now)
      throws SQLException {
    // Locking a claimed row could cause a deadlock with the batch that stores its outcome.
    String rest =
        RETRY_ALL
            + " AND lane_queue IS DISTINCT FROM "
            + LaneSchema.CLAIMED
            + " AND entity_key > ?";
    int rows = 0;
    for (String after = ""; ; ) {
      String start = after;
      Optional<String> last =
          IndexOrder.run(
              connection,
              database,
              it -> Jdbc.first(it, END_OF_STEP, row -> row.getString(1), consumerId, start));
      if (last.isEmpty()) {
        return rows + Jdbc.update(connection, rest, now, consumerId, after);
      }
      String step = rest + " AND entity_key <= ?";
      rows += Jdbc.update(connection, step, now, consumerId, after, last.get());
      after = last.get();
    }
  }

  static boolean reevaluate(Connection connection, int consumerId, String key, long now)
      throws SQLException {
    return Jdbc.update(connection, REEVALUATE, now, consumerId, key) > 0;
  }

  /** Implements {@link ConsumerStore#hasProgressingEvents}. */
  static boolean hasProgressingEvents(
      Connection connection, Database database, int consumerId, Instant before)
      throws SQLException {
    PendingPages pages = new PendingPages(database, consumerId, OLDEST_PROGRESSING);
    long limit = before.toEpochMilli();
    while (pages.hasNext()) {
      if (pages.next(connection, row -> row.getObject(4) != null && row.getLong(4) <= limit)) {
        return true;
      }
    }
    return false;
  }
}
