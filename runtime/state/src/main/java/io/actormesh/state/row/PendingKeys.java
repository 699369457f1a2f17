package io.actormesh.state.row;

import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.schema.RetryColumns;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queries for the keys that have pending events. Each query starts at a position in the primary key
 * and has a limit, so that its cost depends neither on the backlog nor on the dead rows before that
 * position. All methods block.
 */
public final class PendingKeys {

  /** The condition that selects the rows of one key. */
  public static final String KEY = "consumer_id = ? AND partition_id = ? AND entity_key = ?";

  /** The order of the primary key. H2 uses an index for sorting only if all columns are named. */
  public static final String IN_ORDER =
      " ORDER BY consumer_id, partition_id, entity_key, last_number";

  /** The columns that {@link #toPendingKey} reads. */
  public static final String COLUMNS =
      "entity_key, first_number, since, lane, " + String.join(", ", RetryColumns.NAMES);

  public static final String SELECT = "SELECT " + COLUMNS + " FROM actormesh_pending WHERE ";

  private static final String FIRST_NUMBER =
      "SELECT first_number FROM actormesh_pending WHERE " + KEY + IN_ORDER + " LIMIT 1";

  private static final String PAGE =
      SELECT + "consumer_id = ? AND partition_id = ? AND entity_key > ?" + IN_ORDER + " LIMIT ?";

  private static final String FIRST = SELECT + KEY + IN_ORDER + " LIMIT 1";

  private static final String POSTGRESQL_FIRST =
      SqlTemplate.expandArrays(
          "SELECT p.* FROM unnest([int], [varchar]) AS k(part, entity), LATERAL ("
              + SELECT
              + "consumer_id = ? AND partition_id = k.part AND entity_key = k.entity"
              + IN_ORDER
              + " LIMIT 1) p");

  private static final String POSTGRESQL_PARTITIONS =
      SqlTemplate.expandArrays(
          "SELECT k.part FROM unnest([int]) AS k(part), LATERAL (SELECT FROM actormesh_pending"
              + " WHERE consumer_id = ? AND partition_id = k.part"
              + IN_ORDER
              + " LIMIT 1) p");

  private final boolean postgres;

  public PendingKeys(Database database) {
    postgres = database == Database.POSTGRESQL;
  }

  public BitSet partitions(Connection connection, int consumerId, BitSet candidates)
      throws SQLException {
    BitSet found = new BitSet();
    int[] partitions = candidates.stream().toArray();
    if (postgres) {
      Jdbc.query(connection, POSTGRESQL_PARTITIONS, row -> row.getInt(1), partitions, consumerId)
          .forEach(found::set);
    } else {
      for (int partition : partitions) {
        found.set(partition, !page(connection, consumerId, partition, "", 1).isEmpty());
      }
    }
    return found;
  }

  /** Implements {@link ConsumerStore#pendingKeys}. */
  public static List<PendingKey> page(
      Connection connection, int consumerId, int partition, String afterKey, int limit)
      throws SQLException {
    Map<String, PendingKey> keys = new LinkedHashMap<>();
    String after = afterKey;
    // A key can have many rows. Each query continues after the last key, skipping its other rows.
    while (keys.size() < limit) {
      List<PendingKey> rows =
          Jdbc.query(
              connection, PAGE, PendingKeys::toPendingKey, consumerId, partition, after, limit);
      rows.forEach(row -> keys.putIfAbsent(row.key(), row));
      if (rows.size() < limit) {
        break;
      }
      after = rows.get(limit - 1).key();
    }
    return keys.values().stream().limit(limit).toList();
  }

  /** Implements {@link ConsumerStore#firstPending}. */
  public Map<String, PendingKey> first(
      Connection connection, RegisteredConsumer consumer, Collection<String> keys)
      throws SQLException {
    Map<String, PendingKey> found = new HashMap<>();
    if (postgres) {
      Jdbc.query(
              connection,
              POSTGRESQL_FIRST,
              PendingKeys::toPendingKey,
              keys.stream().mapToInt(consumer.source()::partitionOf).toArray(),
              keys.toArray(new String[0]),
              consumer.id())
          .forEach(row -> found.put(row.key(), row));
    } else {
      for (String key : keys) {
        first(connection, consumer, key).ifPresent(row -> found.put(key, row));
      }
    }
    return found;
  }

  /** Returns the lowest pending event of one key. */
  public static Optional<PendingKey> first(
      Connection connection, RegisteredConsumer consumer, String key) throws SQLException {
    int partition = consumer.source().partitionOf(key);
    return Jdbc.first(connection, FIRST, PendingKeys::toPendingKey, consumer.id(), partition, key);
  }

  /**
   * Returns the lowest pending sequence number of a key. It needs none of the {@link RetryColumns}.
   */
  public static Optional<Long> firstNumber(
      Connection connection, RegisteredConsumer consumer, String key) throws SQLException {
    int partition = consumer.source().partitionOf(key);
    return Jdbc.first(
        connection, FIRST_NUMBER, row -> row.getLong(1), consumer.id(), partition, key);
  }

  public static PendingKey toPendingKey(ResultSet row) throws SQLException {
    return new PendingKey(
        row.getString(1),
        row.getLong(2),
        Instant.ofEpochMilli(row.getLong(3)),
        RetryColumns.read(row),
        Optional.ofNullable(row.getString(4)));
  }

  /** Returns the pending rows of a key. */
  public static RowRange rows(RegisteredConsumer consumer, String key) {
    return new RowRange(
        "actormesh_pending",
        List.of("consumer_id", "partition_id", "entity_key"),
        List.of(consumer.id(), consumer.source().partitionOf(key), key),
        "last_number");
  }
}
