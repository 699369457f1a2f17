package io.actormesh.durable.functions;

import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2VerificationTest extends VerificationContract {

  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  @Override
  String url() {
    return url;
  }

  @AfterEach
  void stopDatabase() throws SQLException {
    Sql.execute(url, "shutdown");
  }
}
