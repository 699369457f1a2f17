package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.keyed.HeldPartitions;
import java.sql.Connection;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the contracts of {@link ConsumerStore} on PostgreSQL. */
@Tag("extended")
class PostgresConsumerStoreTest {

  private static PostgresServer server;
  private static ConsumerFixture fixture;

  @BeforeAll
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  static void start() throws Exception {
    server = PostgresServer.start();
    fixture = new ConsumerFixture(server.url());
  }

  @AfterAll
  static void stop() {
    if (fixture != null) {
      fixture.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Test
  void databaseComputesTheSamePartitionsAsTheRouter() throws Exception {
    fixture.register("any", ConsumerFixture.newSource(), false);
    SplittableRandom random = new SplittableRandom(1);
    int[] bounds = {0x80, 0xd800, Character.MAX_CODE_POINT};
    try (Connection connection = Sql.connect(server.url())) {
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
}
