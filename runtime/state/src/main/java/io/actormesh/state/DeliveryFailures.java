package io.actormesh.state;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Access to the failures of deliveries. A failure is stored in the pending row of its event, so it
 * disappears with that row. All methods block.
 */
final class DeliveryFailures {

  private static final int MAX_ERROR_LENGTH = 1000;

  /** The condition that selects a consumer's failures. It matches the index on failed rows. */
  static final String FAILED = "consumer_id = ? AND failed_number > 0";

  private static final NumberedSql RECORD =
      new NumberedSql(
          """
          UPDATE actormesh_pending
            SET failed_number = ?4, attempts = ?5, last_error = ?6, next_attempt = ?7
            WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3 AND first_number <= ?4
              AND last_number = (SELECT last_number FROM actormesh_pending
                WHERE consumer_id = ?1 AND partition_id = ?2 AND entity_key = ?3 AND last_number >= ?4
                ORDER BY consumer_id, partition_id, entity_key, last_number LIMIT 1)\
          """);

  private static final String PAGE =
      PendingKeys.SELECT + FAILED + " AND entity_key > ? ORDER BY entity_key, last_number LIMIT ?";

  /** The statement keeps {@link DeliveryFailure#REEVALUATE}, which is also due. */
  private static final String RETRY_ALL =
      "UPDATE actormesh_pending SET next_attempt = CASE next_attempt WHEN 1 THEN 1 ELSE 0 END"
          + " WHERE "
          + FAILED;

  private DeliveryFailures() {}

  static void record(
      Connection connection, RegisteredConsumer consumer, String key, DeliveryFailure failure)
      throws SQLException {
    // PostgreSQL rejects U+0000 in text.
    String error = failure.error().replace('\0', ' ');
    Jdbc.update(
        connection,
        RECORD.text(),
        RECORD.arguments(
            consumer.id(),
            consumer.source().partitionOf(key),
            key,
            failure.sequenceNumber(),
            failure.attempts(),
            error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)),
            failure.nextAttempt().toEpochMilli()));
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

  static boolean retry(Connection connection, int consumerId, String key) throws SQLException {
    return Jdbc.update(connection, RETRY_ALL + " AND entity_key = ?", consumerId, key) > 0;
  }

  static int retryAll(Connection connection, int consumerId) throws SQLException {
    return Jdbc.update(connection, RETRY_ALL, consumerId);
  }

  static boolean reevaluate(Connection connection, int consumerId, String key) throws SQLException {
    String sql =
        "UPDATE actormesh_pending SET next_attempt = ? WHERE " + FAILED + " AND entity_key = ?";
    return Jdbc.update(connection, sql, DeliveryFailure.REEVALUATE.toEpochMilli(), consumerId, key)
        > 0;
  }

  /** Implements {@link ConsumerStore#hasProgressingEvents}. The first failures may be transient. */
  static boolean hasProgressingEvents(Connection connection, int consumerId, Instant before)
      throws SQLException {
    String sql =
        "SELECT 1 FROM actormesh_pending WHERE consumer_id = ? AND since <= ? AND entity_key NOT IN"
            + " (SELECT entity_key FROM actormesh_pending WHERE "
            + FAILED
            + " AND attempts > 3) LIMIT 1";
    return Jdbc.exists(connection, sql, consumerId, before.toEpochMilli(), consumerId);
  }
}
