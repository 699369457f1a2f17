package io.actormesh.durable.idempotency;

import io.actormesh.test.database.Sql;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2DefaultDeduplicationTest extends DefaultDeduplicationContract {

  private static final String URL =
      "jdbc:h2:mem:default-deduplication;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  @Override
  String startDatabase() throws Exception {
    return URL;
  }

  @Override
  void stopDatabase() throws Exception {
    Sql.execute(URL, "shutdown");
  }
}
