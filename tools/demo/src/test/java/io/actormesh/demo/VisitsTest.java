package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Crawler.Visit;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VisitsTest {

  private static final List<String> NODES = List.of("n1", "n2");

  @Test
  void limitTakesEffectWhenLastNodeRejectsRequest() {
    Visits visits = visits(visit("n1", 200, 10), visit("n1", 429, 30), visit("n2", 429, 70));

    assertThat(visits.untilLimited(NODES, millis(20))).contains(Duration.ofMillis(50));
  }

  @Test
  void limitIsNotEffectiveWhileAnyNodeServesAllRequests() {
    Visits visits = visits(visit("n1", 429, 30), visit("n2", 200, 70));

    assertThat(visits.untilLimited(NODES, millis(20))).isEmpty();
  }

  @Test
  void ignoresRejectionsBeforePolicyChange() {
    Visits visits = visits(visit("n1", 429, 30), visit("n2", 429, 10));

    assertThat(visits.untilLimited(NODES, millis(20))).isEmpty();
  }

  @Test
  void limitIsRemovedAtFirstOfConsecutiveServedRequests() {
    Visits visits = visitsOfN1(200, 429, 200, 200, 200, 200, 200);

    assertThat(visits.untilUnlimited(List.of("n1"), millis(5))).contains(Duration.ofMillis(25));
  }

  @Test
  void limitIsNotRemovedWhileNodeRejectsRequests() {
    Visits visits = visitsOfN1(200, 429, 200, 200, 429, 200, 200);

    assertThat(visits.untilUnlimited(List.of("n1"), millis(5))).isEmpty();
  }

  @Test
  void onlyRequestsBetweenTheFirstRejectionAndTheRemovalCountAgainstTheLimit() {
    Visits visits = visitsOfN1(200, 200, 200, 429, 200, 200, 200, 200);

    assertThat(visits.exceeded("n1", 1, 0, millis(65))).isEmpty();
    assertThat(visits.exceeded("n1", 1, 0, millis(75)))
        .contains("n1 served 3 requests, but the rate limit allows only 2.");
  }

  /**
   * Creates responses from node n1 with the given status codes, which complete at 10 ms, 20 ms, and
   * so on.
   */
  private static Visits visitsOfN1(int... statuses) {
    return new Visits(
        IntStream.range(0, statuses.length)
            .mapToObj(i -> visit("n1", statuses[i], 10 * (i + 1)))
            .toList());
  }

  private static Visits visits(Visit... visits) {
    return new Visits(List.of(visits));
  }

  private static Visit visit(String node, int status, int endMillis) {
    return new Visit(node, status, millis(endMillis));
  }

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }
}
