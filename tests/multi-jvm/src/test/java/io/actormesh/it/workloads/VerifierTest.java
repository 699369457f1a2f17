package io.actormesh.it.workloads;

import static io.actormesh.it.workloads.History.Guarantee.AT_LEAST_ONCE;
import static io.actormesh.it.workloads.History.Guarantee.EXACTLY_ONCE;
import static io.actormesh.it.workloads.Verifier.JOURNAL;
import static io.actormesh.it.workloads.Verifier.verify;
import static io.actormesh.it.workloads.Violation.Kind.APPLIED_TWICE;
import static io.actormesh.it.workloads.Violation.Kind.MISSED;
import static io.actormesh.it.workloads.Violation.Kind.OUT_OF_ORDER;
import static io.actormesh.it.workloads.Violation.Kind.UNEXPECTED;
import static io.actormesh.it.workloads.Violation.Kind.WRONG_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.workloads.History.Destination;
import io.actormesh.it.workloads.History.Guarantee;
import io.actormesh.it.workloads.History.Write;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the verifier detects each kind of violation. */
class VerifierTest {

  private static final List<Write> WRITES =
      List.of(
          new Write("a", "ann", List.of(), false),
          new Write("b", "ann", List.of(), false),
          new Write("c", "ann", List.of(), false));

  private static Map<String, List<String>> ann(String... writes) {
    return Map.of("ann", List.of(writes));
  }

  private static History stored(String... writes) {
    return new History(WRITES, ann(writes), List.of());
  }

  private static History received(Guarantee guarantee, String... writes) {
    return received(new Destination("mail", guarantee, ann(writes), Set.of()));
  }

  private static History received(Destination destination) {
    return new History(WRITES, ann("a", "b", "c"), List.of(destination));
  }

  @Test
  void acceptsCompleteHistory() {
    assertThat(verify(received(EXACTLY_ONCE, "a", "b", "c"))).isEmpty();
  }

  @Test
  void acceptsRedeliveriesToAtLeastOnceDestination() {
    assertThat(verify(received(AT_LEAST_ONCE, "a", "b", "a", "b", "c"))).isEmpty();
  }

  @Test
  void detectsAcknowledgedWriteThatIsNotStored() {
    assertThat(verify(stored("a", "c"))).containsExactly(new Violation(MISSED, JOURNAL, "b"));
  }

  @Test
  void detectsWriteThatIsStoredTwice() {
    assertThat(verify(stored("a", "b", "b", "c")))
        .containsExactly(new Violation(APPLIED_TWICE, JOURNAL, "b"));
  }

  @Test
  void detectsWritesThatAreStoredOutOfOrder() {
    assertThat(verify(stored("b", "a", "c")))
        .containsExactly(new Violation(OUT_OF_ORDER, JOURNAL, "a"));
  }

  @Test
  void detectsEventWithoutWrite() {
    assertThat(verify(stored("a", "b", "c", "d")))
        .containsExactly(new Violation(UNEXPECTED, JOURNAL, "d"));
  }

  @Test
  void detectsRepeatThatGetsDifferentReply() {
    List<Write> writes =
        List.of(
            new Write("a", "ann", List.of(1L, 1L), false),
            new Write("b", "ann", List.of(2L, 3L), false));

    assertThat(verify(new History(writes, ann("a", "b"), List.of())))
        .containsExactly(new Violation(WRONG_REPLY, JOURNAL, "b"));
  }

  @Test
  void detectsReadThatLacksOwnWrite() {
    List<Write> writes = List.of(new Write("a", "ann", List.of(1L), true));

    assertThat(verify(new History(writes, ann("a"), List.of())))
        .containsExactly(new Violation(Violation.Kind.STALE_READ, Verifier.VIEW, "a"));
  }

  @Test
  void detectsMissedEvent() {
    assertThat(verify(received(AT_LEAST_ONCE, "a", "c")))
        .containsExactly(new Violation(MISSED, "mail", "b"));
    assertThat(verify(received(EXACTLY_ONCE, "a", "b")))
        .containsExactly(new Violation(MISSED, "mail", "c"));
  }

  @Test
  void detectsAccountThatReceivedNothing() {
    assertThat(verify(received(new Destination("mail", AT_LEAST_ONCE, Map.of(), Set.of()))))
        .extracting(Violation::kind)
        .containsExactly(MISSED, MISSED, MISSED);
  }

  @Test
  void excusesOnlyOptionalEvents() {
    assertThat(verify(received(new Destination("mail", AT_LEAST_ONCE, ann("c"), Set.of("a")))))
        .containsExactly(new Violation(MISSED, "mail", "b"));
  }

  @Test
  void detectsReorderingEvenIfRedeliveryRestoresOrder() {
    assertThat(verify(received(AT_LEAST_ONCE, "a", "c", "b", "c")))
        .containsExactly(new Violation(OUT_OF_ORDER, "mail", "b"));
  }

  @Test
  void detectsEventThatIsAppliedTwice() {
    assertThat(verify(received(EXACTLY_ONCE, "a", "b", "c", "b")))
        .containsExactly(new Violation(APPLIED_TWICE, "mail", "b"));
  }

  @Test
  void detectsEventThatIsDeliveredUnderAnotherKey() {
    Map<String, List<String>> received = Map.of("ann", List.of("a", "b"), "bob", List.of("c"));

    assertThat(verify(received(new Destination("mail", AT_LEAST_ONCE, received, Set.of()))))
        .containsExactly(
            new Violation(MISSED, "mail", "c"), new Violation(UNEXPECTED, "mail", "c"));
  }

  @Test
  void rejectsEmptyHistory() {
    assertThat(verify(new History(List.of(), Map.of(), List.of())))
        .extracting(Violation::kind)
        .containsExactly(Violation.Kind.EMPTY);
  }
}
