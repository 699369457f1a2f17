package io.actormesh.durable.consumers;

import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2RedeliveryTest extends RedeliveryContract {

  @Override
  String startDatabase() {
    return "jdbc:h2:mem:redelivery;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  @Override
  void stopDatabase() throws SQLException {
    Sql.execute(url, "shutdown");
  }
}
