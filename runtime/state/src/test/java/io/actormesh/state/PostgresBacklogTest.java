package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a backlog is worked off in linear time under the worst conditions: PostgreSQL planned
 * the statements for an empty table, and an old snapshot keeps every deleted row in the index.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("full")
class PostgresBacklogTest {

  private static final int EVENTS = Integer.getInteger("backlog.events", 40_000);
  private static final int PAGE = 100;
  private static final int EVENTS_PER_KEY = 10;

  /** Half of the events belong to one key, and the others to keys with ten events each. */
  private static final String FILL =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
          adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        SELECT 'cart|' || CASE WHEN n < %1$d THEN 'hot' ELSE (n / %2$d)::text END,
            CASE WHEN n < %1$d THEN n ELSE n %% %2$d END + 1, 'w', 1, '', 20, '', 'e'
          FROM generate_series(0, %3$d) n;
      DELETE FROM actormesh_pending;
      INSERT INTO actormesh_pending
          (consumer_id, partition_id, entity_key, first_number, last_number, since)
        SELECT %4$d, actormesh_partition(substr(persistence_id, 6), 64), substr(persistence_id, 6),
            sequence_number, sequence_number, 1
          FROM event_journal WHERE writer = 'w'
      """;

  @Test
  void indexReadsGrowLinearlyWithTheBacklog() throws Exception {
    EventSource source = new EventSource("cart", "cart|", 64);
    try (PostgresServer server = PostgresServer.start()) {
      server.execute("alter system set autovacuum = off");
      server.execute("select pg_reload_conf()");
      try (ConsumerFixture db = new ConsumerFixture(server.url());
          Connection oldSnapshot = db.begin()) {
        RegisteredConsumer consumer = db.register("mail", source, false);
        server.execute("vacuum analyze");
        for (int round = 0; round < 20; round++) {
          db.persist(source, "warm-up", "event");
          assertThat(drain(db.store(), consumer)).isEqualTo(1);
        }
        server.execute(FILL.formatted(EVENTS / 2, EVENTS_PER_KEY, EVENTS - 1, consumer.id()));
        oldSnapshot.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        Jdbc.execute(oldSnapshot, "select 1");

        assertThat(db.store().backlog(consumer).events()).isEqualTo(EVENTS);
        long start = System.nanoTime();
        assertThat(drain(db.store(), consumer)).isEqualTo(EVENTS);
        System.out.printf("%d events in %d ms%n", EVENTS, (System.nanoTime() - start) / 1_000_000);
        assertThat(db.keys(consumer)).isEmpty();
      }

      // A session publishes its statistics at the latest when it ends.
      await()
          .atMost(60, SECONDS)
          .until(() -> server.count("pg_stat_activity where backend_type = 'client backend'") == 1);
      try (Connection connection = Sql.connect(server.url())) {
        String sql = "select sum(idx_tup_read) from pg_stat_user_indexes";
        long reads = Jdbc.query(connection, sql, row -> row.getLong(1)).get(0);
        System.out.printf("%d index entries read%n", reads);
        assertThat(reads).isBetween((long) EVENTS, 20L * EVENTS);
      }
    }
  }

  /** Reads and acknowledges all pending events, and returns their number. */
  private static long drain(ConsumerStore store, RegisteredConsumer consumer) {
    long events = 0;
    for (int partition = 0; partition < consumer.source().partitions(); partition++) {
      List<PendingKey> keys = store.pendingKeys(consumer, partition, "", PAGE);
      while (!keys.isEmpty()) {
        for (PendingKey key : keys) {
          events += drain(store, consumer, key.key());
        }
        keys = store.pendingKeys(consumer, partition, keys.get(keys.size() - 1).key(), PAGE);
      }
    }
    return events;
  }

  private static long drain(ConsumerStore store, RegisteredConsumer consumer, String key) {
    long events = 0;
    EventPosition after = EventPosition.START;
    while (true) {
      List<StoredEvent> page = store.events(consumer, key, after, PAGE);
      if (!page.isEmpty()) {
        // Acknowledge in both ways in turn.
        if (events / PAGE % 2 == 0) {
          store.acknowledge(consumer, ConsumerFixture.acknowledgement(page));
        } else {
          store.acknowledge(consumer, ConsumerFixture.acknowledgement(page), (tx, keys) -> {});
        }
        events += page.size();
        after = page.get(page.size() - 1).position();
      }
      if (page.size() < PAGE) {
        return events;
      }
    }
  }
}
