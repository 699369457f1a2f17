package io.actormesh.durable.idempotency;

import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2IdempotencyTest extends IdempotencyContract {

  @Override
  String startDatabase() {
    return "jdbc:h2:mem:idempotency;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  @Override
  void stopDatabase() throws SQLException {
    Sql.execute(url, "shutdown");
  }
}
