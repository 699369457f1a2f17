package io.actormesh.durable.consumers;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests the admin operations of consumers on PostgreSQL. */
@Tag("full")
class PostgresConsumerAdminTest extends ConsumerAdminTest {
  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    PostgresDatabase started = PostgresDatabase.create();
    database = started;
    return started.settings();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }
}
