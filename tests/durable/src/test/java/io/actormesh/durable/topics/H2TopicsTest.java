package io.actormesh.durable.topics;

import org.junit.jupiter.api.Tag;

/** Runs the tests of topics on H2. */
@Tag("full")
class H2TopicsTest extends TopicDeliveryContract {

  @Override
  String startDatabase() {
    return "jdbc:h2:mem:topics;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  }

  @Override
  void stopDatabase() {}

  @Override
  String payloadText() {
    return "utf8tostring(event_payload)";
  }
}
