package io.actormesh.durable.sagas;

import static java.util.Objects.requireNonNull;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class PostgresStepTest extends StepContract {
  private @Nullable PostgresDatabase database;

  @Override
  String databaseSettings() throws Exception {
    database = PostgresDatabase.create();
    return database.settings();
  }

  @Override
  void stopDatabase() {
    requireNonNull(database).close();
  }
}
