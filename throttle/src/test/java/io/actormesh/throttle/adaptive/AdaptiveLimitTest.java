package io.actormesh.throttle.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import org.junit.jupiter.api.Test;

class AdaptiveLimitTest {

  private static final long MILLI = 1_000_000;

  private static void complete(AdaptiveLimit limit, Outcome outcome, long nowMillis) {
    limit.ended(Work.ONE, outcome, 2 * MILLI, 7, nowMillis * MILLI);
  }

  @Test
  void updatesAfterHundredMillisecondsAndTwentySamples() {
    List<Integer> counts = new ArrayList<>();
    AdaptiveLimit limit =
        new AdaptiveLimit(
            (current, window) -> {
              counts.add(window.count());
              assertThat(window.meanTookNanos()).isEqualTo(2.0 * MILLI);
              assertThat(window.meanInFlight()).isEqualTo(7);
              return current + 1;
            },
            1,
            10,
            100);
    for (int millis = 0; millis < 100; millis++) {
      complete(limit, Outcome.SUCCESS, millis);
      complete(limit, Outcome.IGNORED, millis);
    }
    assertThat(counts).containsExactly(99);
    for (int seconds = 1; seconds < 4; seconds++) {
      complete(limit, Outcome.SUCCESS, 1000L * seconds);
    }
    assertThat(counts)
        .as("at low traffic, a window closes after two seconds")
        .containsExactly(99, 4);
    assertThat(limit.value()).isEqualTo(12);
  }

  @Test
  void idlePeriodFormsSeparateWindow() {
    List<Long> seconds = new ArrayList<>();
    AdaptiveLimit limit =
        new AdaptiveLimit(
            (current, window) -> {
              assertThat(window.count()).isZero();
              seconds.add(TimeUnit.NANOSECONDS.toSeconds(window.lengthNanos()));
              return current + 1;
            },
            1,
            10,
            100);
    limit.begun(0);
    complete(limit, Outcome.SUCCESS, 2);
    limit.begun(900 * MILLI);
    complete(limit, Outcome.IGNORED, 1002);
    assertThat(seconds).isEmpty();
    limit.begun(8002 * MILLI);
    assertThat(seconds).containsExactly(7L);
    assertThat(limit.value()).isEqualTo(11);
  }

  @Property(seed = "1")
  void clampsRuleResultToBounds(@ForAll @DoubleRange(min = -1e9, max = 1e9) double next) {
    AdaptiveLimit limit = new AdaptiveLimit((current, window) -> next, 5, 10, 50);
    for (int millis = 0; millis < 200; millis++) {
      complete(limit, Outcome.SUCCESS, millis);
      assertThat(limit.value()).isBetween(5, 50);
    }
  }

  @Test
  void rejectsInvalidBounds() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new AdaptiveLimit(new Aimd(), 1, 10, 5))
        .withMessageContainingAll("1, 10, 5", "min <= initial <= max");
    assertThatIllegalArgumentException().isThrownBy(() -> new AdaptiveLimit(new Aimd(), 0, 1, 5));
  }
}
