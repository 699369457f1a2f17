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
  void sumsCountEachServiceOverAllCallersForThePeriod() {
    fail(40, Duration.ZERO);
    time.advance(Duration.ofMinutes(10));
    failures.record("ingress", "stock", "MESH-DEADLINE");
    failures.record("cart", "price", "MESH-DEADLINE");
    time.advance(Duration.ofMinutes(5));
    assertThat(failures.sums().values())
        .containsExactly(
            new FailedCalls.Sum("price", "MESH-DEADLINE", 1, 1, 300_000),
            new FailedCalls.Sum("stock", "MESH-DEADLINE", 41, 41, 300_000));

    time.advance(Duration.ofSeconds(15));
    assertThat(failures.sums().lastEntry().getValue())
        .isEqualTo(new FailedCalls.Sum("stock", "MESH-DEADLINE", 1, 41, 315_000));

    fail(3600, Duration.ofSeconds(1));
    assertThat(failures.sums().firstEntry().getValue().count()).isZero();
    assertThat(failures.sums().lastEntry().getValue().count()).isBetween(900L, 915L);
  }

  @Test
  void concurrentFailuresAreAllCounted() {
    IntStream.range(0, 20_000)
        .parallel()
        .forEach(i -> failures.record("cart", "s" + i / 4, "MESH-DEADLINE"));

    assertThat(failures.sums().values()).hasSize(5000).allMatch(sum -> sum.count() == 4);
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
