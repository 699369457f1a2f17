package io.actormesh.durable.functions;

import io.actormesh.test.database.PostgresDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("full")
class PostgresVerificationTest extends VerificationContract {

  private PostgresDatabase database;

  @BeforeEach
  void startDatabase() throws Exception {
    database = PostgresDatabase.create();
  }

  @Override
  String url() {
    return database.url();
  }

  @AfterEach
  void stopDatabase() {
    database.close();
  }
}
