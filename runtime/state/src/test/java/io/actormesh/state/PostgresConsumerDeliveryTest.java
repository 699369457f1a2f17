package io.actormesh.state;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Tests the delivery of events on PostgreSQL. */
@Tag("extended")
class PostgresConsumerDeliveryTest extends ConsumerDeliveryContract {
  private @Nullable PostgresServer server;

  @Override
  String startDatabase() throws Exception {
    PostgresServer started = PostgresServer.start();
    server = started;
    return started.url();
  }

  @Override
  void stopDatabase() {
    if (server != null) {
      server.close();
    }
  }
}
