package io.actormesh.state;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests the admin operations of consumers on PostgreSQL. */
@Tag("extended")
class PostgresConsumerAdminTest extends ConsumerAdminTest {
  private @Nullable PostgresServer server;

  @Override
  String startDatabase() throws Exception {
    PostgresServer started = PostgresServer.start();
    server = started;
    return PostgresServer.settings(started.url());
  }

  @Override
  void stopDatabase() {
    if (server != null) {
      server.close();
    }
  }
}
