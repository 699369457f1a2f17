package io.actormesh.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests {@link PauseDetector} in virtual time, polling every 200 ms. */
class PauseDetectorTest {

  private static final Duration PERIOD = Duration.ofMillis(200);

  private long now;
  private long gcNanos;
  private final PauseDetector pauses = new PauseDetector(PERIOD.toNanos(), 0, 0);

  private void pollAfter(Duration time, Duration gcTime) {
    now += time.toNanos();
    gcNanos += gcTime.toNanos();
    pauses.poll(now, gcNanos);
  }

  private void run(Duration time) {
    for (long left = time.toMillis(); left > 0; left -= PERIOD.toMillis()) {
      pollAfter(PERIOD.plusMillis(5), Duration.ofMillis(5));
    }
  }

  @Test
  void reportsNothingWithoutPauses() {
    run(Duration.ofMinutes(5));
    assertThat(pauses.warning()).isEmpty();
    assertThat(pauses.pausedNanos()).isZero();
  }

  @Test
  void shortPauseIsCountedAndLongPauseWarnsForOneMinute() {
    pollAfter(Duration.ofMillis(500), Duration.ZERO);
    assertThat(pauses.pausedNanos()).isEqualTo(Duration.ofMillis(300).toNanos());
    assertThat(pauses.warning()).isEmpty();

    pollAfter(Duration.ofMillis(2_700), Duration.ofMillis(2_400));
    assertThat(pauses.warning().orElseThrow())
        .contains("paused for 2.5 s", "2.4 s of garbage collection");
    run(Duration.ofSeconds(30));
    pollAfter(Duration.ofMillis(1_700), Duration.ZERO);
    assertThat(pauses.warning().orElseThrow())
        .contains("paused 2 times", "total of 4.0 s", "2.4 s of garbage collection");
    run(Duration.ofSeconds(70));
    assertThat(pauses.warning()).isEmpty();
  }
}
