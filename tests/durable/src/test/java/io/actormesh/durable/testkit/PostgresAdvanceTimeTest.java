package io.actormesh.durable.testkit;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Advances the time on PostgreSQL. */
@Tag("full")
class PostgresAdvanceTimeTest extends AdvanceTimeContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.settings();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }
}
