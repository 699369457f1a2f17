package io.actormesh.durable.functions;

import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2DeletionTest extends DeletionContract {

  private static final String URL =
      "jdbc:h2:mem:deletion;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  @Override
  String createDatabase() {
    return URL;
  }

  @Override
  void dropDatabase() throws SQLException {
    Sql.execute(URL, "shutdown");
  }
}
