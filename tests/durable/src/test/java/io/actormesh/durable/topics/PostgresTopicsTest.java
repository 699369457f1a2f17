package io.actormesh.durable.topics;

import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Runs the tests of topics on a real PostgreSQL. */
@Tag("full")
class PostgresTopicsTest extends TopicDeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Override
  String payloadText() {
    return "encode(event_payload, 'escape')";
  }
}
