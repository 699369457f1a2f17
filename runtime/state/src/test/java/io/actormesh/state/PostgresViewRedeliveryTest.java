package io.actormesh.state;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Runs the tests of repeated and overlapping deliveries to a view on PostgreSQL. */
@Tag("extended")
class PostgresViewRedeliveryTest extends ViewRedeliveryTest {

  private @Nullable PostgresServer server;

  @Override
  String startDatabase() throws Exception {
    server = PostgresServer.start();
    return server.url();
  }

  @Override
  void stopDatabase() throws Exception {
    if (server != null) {
      server.close();
    }
  }
}
