package io.actormesh.state.consumer;

import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.RegisteredConsumer.Phase;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.ConsumerRegistry.Entry;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.schema.LaneSchema;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Takes the registration of a consumer through its {@linkplain Phase phases}. Each step is a short
 * transaction that locks the consumer's entry and stores its progress there, so that any node can
 * perform the next step. All methods block.
 */
final class Registrar {

  private static final Duration MAX_WORK_TIME = Duration.ofSeconds(1);

  /** The number of keys that one step examines after a change of the partition count. */
  private static final int REPARTITION_KEYS = 500;

  private static final String NEXT_PARTITION =
      """
      SELECT partition_id FROM actormesh_pending WHERE consumer_id = ? AND partition_id > ?
        ORDER BY consumer_id, partition_id LIMIT 1\
      """;

  private static final String MOVE_KEY =
      "UPDATE actormesh_pending SET partition_id = ? WHERE " + PendingKeys.KEY;

  private static final String MOVE_LANE =
      "UPDATE actormesh_pending SET lane_partition = ? WHERE "
          + PendingKeys.KEY
          + " AND first_number = ?";

  private static final String SAVE_REPARTITION =
      "UPDATE actormesh_consumer SET repartition_at = ?, repartition_after = ? WHERE id = ?";

  private final OpenWriters writers;
  private final Backfill backfill;
  private final InstantSource clock;

  Registrar(OpenWriters writers, Backfill backfill, InstantSource clock) {
    this.writers = writers;
    this.backfill = backfill;
    this.clock = clock;
  }

  /** Implements {@link ConsumerStore#register}. */
  RegisteredConsumer register(Connection connection, ConsumerRegistration registration)
      throws SQLException {
    Instant deadline = clock.instant().plus(MAX_WORK_TIME);
    Entry entry = declare(connection, registration);
    while (!entry.consumer().active() && clock.instant().isBefore(deadline)) {
      Entry seen = entry;
      if (seen.consumer().phase() == Phase.AWAITING_WRITERS
          && !writers.haveEnded(connection, seen.consumer().id() + "/" + seen.revision())) {
        break;
      }
      entry = Jdbc.inTransaction(connection, transaction -> step(transaction, seen));
    }
    return entry.consumer();
  }

  private Entry declare(Connection connection, ConsumerRegistration registration)
      throws SQLException {
    String name = registration.name();
    Optional<Entry> found = ConsumerRegistry.find(connection, name);
    if (found.isEmpty()) {
      requireDistinctPrefix(connection, registration.source());
      ConsumerRegistry.insert(connection, registration, clock.instant());
      found = ConsumerRegistry.find(connection, name);
    }
    Entry entry = found.orElseThrow(() -> retiredConcurrently(name));
    requireCompatible(entry, registration);
    if (entry.consumer().source().equals(registration.source())) {
      return entry;
    }
    ConsumerRegistry.update(connection, entry.consumer().id(), registration.source());
    return ConsumerRegistry.find(connection, name).orElseThrow(() -> retiredConcurrently(name));
  }

  /** Throws if the consumers of one service would also receive the events of another. */
  private static void requireDistinctPrefix(Connection connection, EventSource source)
      throws SQLException {
    for (RegisteredConsumer consumer : ConsumerRegistry.all(connection)) {
      EventSource other = consumer.source();
      if (!other.service().equals(source.service())
          && (other.idPrefix().startsWith(source.idPrefix())
              || source.idPrefix().startsWith(other.idPrefix()))) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "The persistence ID prefix '%s' of %s overlaps with the prefix '%s' of %s, so a"
                    + " consumer would receive the events of both services. Use"
                    + " PersistenceId.of(type, key) with a different type for each service, or"
                    + " retire the consumer '%s' if it is obsolete. If the service was renamed, run:"
                    + " UPDATE actormesh_consumer SET service = '%2$s' WHERE service = '%4$s';",
                source.idPrefix(),
                source.service(),
                other.idPrefix(),
                other.service(),
                consumer.name()));
      }
    }
  }

  private static void requireCompatible(Entry entry, ConsumerRegistration registration) {
    RegisteredConsumer stored = entry.consumer();
    EventSource source = registration.source();
    String problem;
    if (entry.format() > ConsumerSchema.FORMAT) {
      problem = "in format " + entry.format() + " by a later release of Actormesh";
    } else if (!stored.source().idPrefix().equals(source.idPrefix())) {
      problem =
          String.format(
              Locale.ROOT,
              "for the service %s (persistence ID prefix '%s'), but is declared for %s ('%s')",
              stored.source().service(),
              stored.source().idPrefix(),
              source.service(),
              source.idPrefix());
    } else if (!stored.derivedTable().equals(registration.derivedTable())) {
      problem =
          stored.derivedTable().map(t -> "for the table " + t.table()).orElse("without a table");
    } else {
      return;
    }
    throw new IllegalArgumentException(
        "The consumer '"
            + stored.name()
            + "' is registered "
            + problem
            + ". Choose another name, or retire the registered consumer");
  }

  /** Performs the next step, and returns the entry as it is afterwards. */
  private Entry step(Connection transaction, Entry seen) throws SQLException {
    Entry entry = lock(transaction, seen);
    Phase phase = entry.consumer().phase();
    if (phase == Phase.ACTIVE || entry.revision() != seen.revision()) {
      return entry;
    }
    if (entry.repartitionAt() != null) {
      repartition(transaction, entry.consumer(), entry.repartitionAt(), entry.repartitionAfter());
    } else if (entry.backfillAfter() != null) {
      backfill.step(
          transaction,
          entry.consumer(),
          entry.backfillAfter(),
          entry.repartitionAfter(),
          clock.instant());
    }
    Jdbc.update(
        transaction,
        """
        UPDATE actormesh_consumer SET phase = CASE WHEN repartition_at IS NOT NULL
            THEN 'REPARTITIONING' WHEN backfill_after IS NOT NULL THEN 'BACKFILLING' ELSE 'ACTIVE' END
          WHERE id = ?\
        """,
        entry.consumer().id());
    return lock(transaction, seen);
  }

  private static Entry lock(Connection transaction, Entry seen) throws SQLException {
    return ConsumerRegistry.lock(transaction, seen.consumer().id())
        .orElseThrow(() -> retiredConcurrently(seen.consumer().name()));
  }

  /** Moves one page of keys. A key that moves to a higher partition is examined once more there. */
  private static void repartition(
      Connection transaction, RegisteredConsumer consumer, int partition, String after)
      throws SQLException {
    int id = consumer.id();
    List<PendingKey> keys = PendingKeys.page(transaction, id, partition, after, REPARTITION_KEYS);
    List<Object[]> moves = new ArrayList<>();
    List<Object[]> lanes = new ArrayList<>();
    for (PendingKey pending : keys) {
      if (pending.lane().isPresent()) {
        long lane = LaneSchema.partition(consumer, pending.lane().get());
        lanes.add(new Object[] {lane, id, partition, pending.key(), pending.first()});
      }
      int target = consumer.source().partitionOf(pending.key());
      if (target != partition) {
        moves.add(new Object[] {target, id, partition, pending.key()});
      }
    }
    Jdbc.batch(transaction, MOVE_LANE, lanes);
    Jdbc.batch(transaction, MOVE_KEY, moves);
    if (keys.size() == REPARTITION_KEYS) {
      Jdbc.update(transaction, SAVE_REPARTITION, partition, keys.get(keys.size() - 1).key(), id);
    } else {
      Optional<Integer> next =
          Jdbc.first(transaction, NEXT_PARTITION, row -> row.getInt(1), id, partition);
      Jdbc.update(transaction, SAVE_REPARTITION, next.orElse(null), "", id);
    }
  }

  private static SQLException retiredConcurrently(String name) {
    return new SQLException("The consumer '" + name + "' was retired during its registration");
  }
}
