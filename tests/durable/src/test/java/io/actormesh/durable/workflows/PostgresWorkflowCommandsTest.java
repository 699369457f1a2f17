package io.actormesh.durable.workflows;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests the commands for workflows on PostgreSQL. */
@Tag("full")
class PostgresWorkflowCommandsTest extends WorkflowCommandsTest {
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
