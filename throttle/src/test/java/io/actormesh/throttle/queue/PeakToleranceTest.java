package io.actormesh.throttle.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PeakToleranceTest {

  private static final long MILLIS = 1_000_000;
  private static final long TIMEOUT = 8_000 * MILLIS;

  private final PeakTolerance peaks = new PeakTolerance();
  private long nowNanos;

  @Test
  void peakWaitsAlthoughItActivatesALimitAndReportsItsEndOnce() {
    assertThat(isPeak(10, true, false)).isTrue();
    assertThat(isPeak(6_900, true, true)).isTrue();

    assertThat(peaks.onSample(0, 0, true, false, nowNanos)).isTrue();
    assertThat(peaks.onSample(0, 0, true, false, nowNanos)).isFalse();
    assertThat(peaks.isPeak()).isFalse();
  }

  @Test
  void backlogThatNearsItsTimeoutIsShedUntilItHasEnded() {
    assertThat(isPeak(10, true, false)).isTrue();

    assertThat(isPeak(7_000, true, false)).isFalse();
    assertThat(isPeak(100, true, false)).isFalse();

    assertThat(peaks.onSample(0, 0, true, false, nowNanos)).isFalse();
    nowNanos += 900 * MILLIS;
    assertThat(isPeak(10, true, false)).as("the next backlog of the same overload").isFalse();

    nowNanos += 1_000 * MILLIS;
    assertThat(isPeak(10, true, false)).isTrue();
  }

  @Test
  void backlogUnderALimitIsNoPeak() {
    assertThat(isPeak(10, true, true)).isFalse();
  }

  @Test
  void peakEndsWhenTheQueueLacksRoom() {
    assertThat(isPeak(10, true, false)).isTrue();
    assertThat(isPeak(20, false, false)).isFalse();
  }

  private boolean isPeak(long ageMillis, boolean hasRoom, boolean limited) {
    var unused = peaks.onSample(ageMillis * MILLIS, TIMEOUT, hasRoom, limited, nowNanos);
    return peaks.isPeak();
  }
}
