package io.actormesh.runtime.events.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ParkedKey;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsumerServerTest {

  @Test
  void pageOfLongErrorsEndsEarlyAndNamesItsLastKey() {
    ConsumerRequest.Reply page = ConsumerServer.page(keys(500, "€".repeat(1000)), 500);

    assertThat(page.keys()).hasSize(50);
    assertThat(page.next()).isEqualTo("49");
  }

  @Test
  void lastPageHasNoCursor() {
    assertThat(ConsumerServer.page(keys(2, "no"), 2).next()).isEmpty();
    assertThat(ConsumerServer.page(List.of(), 2).next()).isEmpty();
  }

  private static List<ParkedKey> keys(int count, String error) {
    return IntStream.range(0, count)
        .mapToObj(i -> new ParkedKey(Integer.toString(i), 1, 1, Instant.EPOCH, error, false))
        .toList();
  }
}
