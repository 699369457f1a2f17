package io.actormesh.state;

import io.actormesh.state.sql.ViewRedeliveryTest;
import io.actormesh.test.database.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Runs the tests of repeated and overlapping deliveries to a view on PostgreSQL. */
@Tag("extended")
class PostgresViewRedeliveryTest extends ViewRedeliveryTest {

  private @Nullable PostgresDatabase database;

  @Override
  public String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  public void stopDatabase() throws Exception {
    if (database != null) {
      database.close();
    }
  }
}
