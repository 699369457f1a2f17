package io.actormesh.durable.sagas;

import org.junit.jupiter.api.Tag;

@Tag("full")
class H2StepTest extends StepContract {
  @Override
  String databaseSettings() {
    return "";
  }
}
