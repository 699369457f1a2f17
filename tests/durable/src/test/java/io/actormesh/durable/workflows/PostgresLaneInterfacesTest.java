package io.actormesh.durable.workflows;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests the interfaces for lanes and failed instances on PostgreSQL. */
@Tag("full")
class PostgresLaneInterfacesTest extends LaneInterfacesTest {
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
