package io.actormesh.runtime.events.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConsumerHostsTest {

  @Test
  void hostWithConsumersAnnouncesThatItAcceptsNudges() {
    assertThat(ConsumerHosts.labels(Stream.of("billing"))).containsKey("actormesh.consumers.lanes");
  }
}
