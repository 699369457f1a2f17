package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExactlyOnceTest {

  private static final Status ONE = new Status(1, "PLACED", "");
  private static final Status TWO = new Status(2, "SCANNED", "depot 1");
  private static final Status THREE = new Status(3, "DELIVERED", "");
  private static final List<Status> HISTORY = List.of(ONE, TWO, THREE);

  @Test
  void completeHistoryHasNoViolations() {
    assertThat(ExactlyOnce.violations(HISTORY, HISTORY)).isEmpty();
  }

  @Test
  void reportsMissingEvents() {
    assertThat(ExactlyOnce.violations(List.of(ONE, THREE), HISTORY))
        .containsExactly("1 event is missing.");
    assertThat(ExactlyOnce.violations(List.of(), HISTORY)).containsExactly("3 events are missing.");
  }

  @Test
  void reportsDuplicatedEvent() {
    assertThat(ExactlyOnce.violations(List.of(ONE, TWO, TWO, THREE), HISTORY))
        .containsExactly("1 event is duplicated.");
  }

  @Test
  void reportsEventThatIsNotInHistory() {
    Status other = new Status(2, "SCANNED", "depot 2");

    assertThat(ExactlyOnce.violations(List.of(ONE, other, THREE), HISTORY))
        .containsExactly("1 event is missing.", "1 event is not in the order's history.");
    assertThat(ExactlyOnce.violations(HISTORY, List.of())).isNotEmpty();
  }

  @Test
  void reportsReorderedEvents() {
    assertThat(ExactlyOnce.violations(List.of(ONE, THREE, TWO), HISTORY))
        .containsExactly("The events arrived out of order.");
  }
}
