package io.actormesh.state;

import java.sql.SQLException;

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
