package io.actormesh.durable.idempotency;

import io.actormesh.test.database.MariaDbServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("full")
class MariaDbDefaultDeduplicationTest extends DefaultDeduplicationContract {

  private @Nullable MariaDbServer server;

  @Override
  String startDatabase() throws Exception {
    server = MariaDbServer.start();
return server.createDatabase("shop");
  }

  @Override
  void stopDatabase() throws Exception {
    if (server != null) { server.stop(); }
  }
}
