package io.actormesh.durable.consumers;

import org.junit.jupiter.api.Tag;

/** Tests lanes on H2. */
@Tag("full")
class H2LaneDeliveryTest extends LaneDeliveryContract {

  @Override
  String startDatabase() {
    return "jdbc:h2:mem:lane-delivery;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  @Override
  void stopDatabase() {}
}
