package io.actormesh.durable.idempotency;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class PostgresDefaultDeduplicationTest extends DefaultDeduplicationContract {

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
