package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contracts of {@link ConsumerStore} on PostgreSQL. */
@Tag("extended")
class PostgresConsumerStoreTest {

  private static PostgresDatabase database;
  private static ConsumerFixture fixture;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    fixture = new ConsumerFixture(database.url());
  }

  @AfterAll
  static void stop() {
    if (fixture != null) {
      fixture.close();
    }
    if (database != null) {
      database.close();
    }
  }

  @Test
  void databaseComputesTheSamePartitionsAsTheRouter() throws Exception {
    fixture.register("any", ConsumerFixture.newSource(), false);
    SplittableRandom random = new SplittableRandom(1);
    int[] bounds = {0x80, 0xd800, Character.MAX_CODE_POINT};
    try (Connection connection = Sql.connect(database.url())) {
      for (int i = 0; i < 1000; i++) {
        int[] codePoints =
            random
                .ints(random.nextInt(1, 60), 1, bounds[i % bounds.length])
                .map(c -> Character.getType(c) == Character.SURROGATE ? 0xffff : c)
                .toArray();
        String key = new String(codePoints, 0, codePoints.length);
        int partitions = random.nextInt(1, 4097);

        assertThat(Jdbc.strings(connection, "select actormesh_partition(?, ?)", key, partitions))
            .containsExactly(Integer.toString(HeldPartitions.partitionOf(key, partitions)));
      }
    }
  }

  @Test
  void acknowledgementSurvivesAConcurrentRetry() throws Exception {
    EventSource source = ConsumerFixture.newSource();
    RegisteredConsumer consumer = fixture.register("retried", source, false);
    fixture.persist(source, "a", "one");
    var handled = ConsumerFixture.acknowledgement(fixture.pending(consumer, "a"));
    try (Connection retry = fixture.begin()) {
      String update = "update actormesh_pending set next_attempt = 0 where consumer_id = ?";
      Jdbc.update(retry, update, consumer.id());
      var stored = CompletableFuture.runAsync(() -> fixture.store().acknowledge(consumer, handled));
      await().atMost(60, TimeUnit.SECONDS).until(() -> database.blockedSessions() > 0);
      retry.commit();
      stored.get(60, TimeUnit.SECONDS);
    }

    assertThat(fixture.keys(consumer)).isEmpty();
  }

  @Nested
  class Registration extends ConsumerRegistrationContract {
    Registration() {
      super(fixture);
    }
  }

  @Nested
  class Events extends PendingEventsContract {
    Events() {
      super(fixture);
    }
  }

  @Nested
  class Deletion extends PendingDeletionContract {
    Deletion() {
      super(fixture);
    }
  }

  @Nested
  class Lanes extends LaneStoreContract {
    Lanes() {
      super(fixture);
    }
  }
}
