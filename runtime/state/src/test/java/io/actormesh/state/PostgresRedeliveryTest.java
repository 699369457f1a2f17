package io.actormesh.state;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class PostgresRedeliveryTest extends RedeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() throws Exception {
    if (database != null) {
      database.close();
    }
  }
}
