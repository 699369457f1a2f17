package io.actormesh.state;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class PostgresRedeliveryTest extends RedeliveryContract {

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
