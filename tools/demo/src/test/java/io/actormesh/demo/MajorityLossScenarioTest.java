package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Outcome.Kind;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MajorityLossScenarioTest {

  private static final long KILLED = 100;
  private static final Outcome SERVED = outcome(101, Kind.SUCCEEDED, "");
  private static final Outcome NOT_STARTED = outcome(101, Kind.FAILED, "no");

  @Test
  void onlyRequestsInFlightDuringTheKillMayFail() {
    assertThat(violations(NOT_STARTED, SERVED, outcome(99, Kind.LOST, ""))).isEmpty();
    assertThat(violations(NOT_STARTED, SERVED, NOT_STARTED)).contains("Requests were lost");
    assertThat(violations(NOT_STARTED)).contains("No request was served");
  }

  @Test
  void writesMustFailAsNotStarted() {
    assertThat(violations(SERVED, SERVED)).isEqualTo("A cart was changed without a majority.");
    assertThat(violations(outcome(101, Kind.FAILED, "maybe"), SERVED)).contains("not started");
    assertThat(violations(outcome(101, Kind.LOST, "no"), SERVED)).contains("not started");
  }

  @Test
  void browsingCallsOnlyStatelessServices() {
    SplittableRandom random = new SplittableRandom(1);
    assertThat(Stream.generate(() -> ShopRequest.browse(random).operation()).limit(1000))
        .containsOnly("catalog/find", "catalog/browse", "inventory/level", "pricing/quote");
  }

  private static String violations(Outcome write, Outcome... browsing) {
    return String.join(
        " ",
        MajorityLossScenario.violations(
            Window.of(List.of(browsing)), KILLED, Window.of(List.of(write))));
  }

  private static Outcome outcome(long start, Kind kind, String started) {
    return new Outcome(0, "n1", "operation", null, start, start + 5, kind, "code", started, "");
  }
}
