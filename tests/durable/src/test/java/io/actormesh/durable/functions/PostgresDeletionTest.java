package io.actormesh.durable.functions;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class PostgresDeletionTest extends DeletionContract {

  private @Nullable PostgresDatabase database;

  @Override
  String createDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void dropDatabase() {
    if (database != null) {
      database.close();
    }
  }
}
