package io.actormesh.durable.consumers;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests lanes on PostgreSQL. */
@Tag("extended")
class PostgresLaneDeliveryTest extends LaneDeliveryContract {
  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    PostgresDatabase started = PostgresDatabase.create();
    database = started;
    return started.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }
}
