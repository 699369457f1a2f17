package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailedCallsTest {

  private final VirtualTime time = new VirtualTime();
  private final FailedCalls failures = new FailedCalls(time);

  private void fail(int times, Duration interval) {
    for (int i = 0; i < times; i++) {
      time.advance(interval);
      failures.record("cart", "stock", "MESH-DEADLINE");
    }
  }

  private long recurringMillis() {
    return failures.counts().get(0).recurringMillis();
  }

  @Test
  void rareFailuresRecurUntilThreeIntervalsPassWithoutOne() {
    fail(2, Duration.ofSeconds(20));
    assertThat(recurringMillis()).isZero();

    fail(1, Duration.ofSeconds(20));
    time.advance(Duration.ofSeconds(60));
    assertThat(recurringMillis()).isEqualTo(40_000);

    time.advance(Duration.ofSeconds(1));
    assertThat(recurringMillis()).isZero();
  }

  @Test
  void frequentFailuresEndWithinSeconds() {
    fail(1000, Duration.ofMillis(10));
    time.advance(Duration.ofSeconds(4));

    assertThat(failures.counts())
        .containsExactly(new FailedCalls.Count("cart", "stock", "MESH-DEADLINE", 1000, 0));
  }

  @Test
  void callersBeyondTheLimitShareOneCounter() {
    IntStream.range(0, 1000)
        .forEach(caller -> failures.record("node-" + caller, "stock", "MESH-DEADLINE"));

    assertThat(failures.counts())
        .hasSize(401)
        .contains(new FailedCalls.Count("", "stock", "MESH-DEADLINE", 600, 0));
  }
}
