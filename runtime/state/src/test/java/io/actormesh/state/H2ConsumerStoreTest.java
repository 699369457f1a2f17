package io.actormesh.state;

import io.actormesh.state.sql.ConsumerFixture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** Runs the contracts of {@link ConsumerStore} on H2. */
class H2ConsumerStoreTest {

  private static ConsumerFixture fixture;

  @BeforeAll
  static void start() {
    fixture = new ConsumerFixture(ConsumerFixture.h2("consumer-store"));
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @Nested
  class Registration extends ConsumerRegistrationContract {
    Registration() {
      super(fixture);
    }
  }

  @Nested
  class Events extends PendingEventsContract {
    Events() {
      super(fixture);
    }
  }

  @Nested
  class Deletion extends PendingDeletionContract {
    Deletion() {
      super(fixture);
    }
  }

  @Nested
  class Lanes extends LaneStoreContract {
    Lanes() {
      super(fixture);
    }
  }
}
