package io.actormesh.state.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharedPagesTest {

  private final AtomicLong nanos = new AtomicLong();
  private final SharedPages pages = new SharedPages(100_000, nanos::get);

  /** Reads events of 10 KB, and returns the numbers of the events that were in memory before. */
  private List<Long> read(String id, int consumer, long first, long last) {
    List<Long> known = new ArrayList<>();
    var unused =
        pages.read(
            id,
            consumer,
            2,
            events -> {
              known.addAll(events.keySet());
              return LongStream.rangeClosed(first, last)
                  .mapToObj(n -> events.getOrDefault(n, event(id, n)))
                  .toList();
            });
    return known;
  }

  private static StoredEvent event(String id, long number) {
    return new StoredEvent(id, number, "", Instant.EPOCH, "", 10_000, () -> number, null);
  }

  @Test
  void eventIsKeptUntilEveryConsumerHasReadIt() {
    assertThat(read("a", 1, 1, 3)).isEmpty();
    assertThat(read("a", 2, 1, 2)).containsExactly(1L, 2L, 3L);
    assertThat(read("a", 2, 3, 3)).containsExactly(3L);
  }

  @Test
  void eventThatIsReadAgainIsKeptForTheOtherConsumersAgain() {
    assertThat(read("a", 1, 1, 1)).isEmpty();
    assertThat(read("a", 2, 1, 1)).containsExactly(1L);

    assertThat(read("a", 2, 1, 1)).isEmpty();
    assertThat(read("a", 1, 1, 1)).containsExactly(1L);
  }

  @Test
  void eventsForAPausedConsumerAreLimitedInBytes() {
    for (String id : List.of("a", "b", "c")) {
      assertThat(read(id, 1, 1, 100)).isEmpty();
    }

    assertThat(read("c", 2, 1, 1)).containsExactly(97L, 98L, 99L, 100L);
    assertThat(read("a", 2, 1, 1)).isEmpty();
  }

  @Test
  void erasedAndOldEventsAreDropped() {
    assertThat(read("a", 1, 1, 1)).isEmpty();
    assertThat(read("b", 1, 1, 1)).isEmpty();

    pages.onErased("a");
    assertThat(read("a", 2, 1, 1)).isEmpty();
    nanos.set(Duration.ofSeconds(11).toNanos());
    assertThat(read("b", 2, 1, 1)).isEmpty();
  }
}
