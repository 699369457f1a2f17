package io.actormesh.membership.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuContentionTest {

  private long nowMillis;
  private double measurement;
  private final CpuContention contention = new CpuContention(() -> nowMillis, () -> measurement);

  @Test
  void lullDoesNotHideRecentContentionWhenThePeakExpires() {
    assertThat(slowdownAt(0, 50)).isEqualTo(50);
    assertThat(slowdownAt(14, 40)).isEqualTo(50);
    assertThat(slowdownAt(16, 2)).isEqualTo(40);
    assertThat(slowdownAt(30, 1)).isEqualTo(2);
  }

  @Test
  void reusesARecentMeasurement() {
    assertThat(slowdownAt(0, 1)).isEqualTo(1);
    assertThat(slowdownAt(1, 50)).isEqualTo(1);
    assertThat(slowdownAt(2, 50)).isEqualTo(50);
  }

  private double slowdownAt(int second, double measured) {
    nowMillis = second * 1000L;
    measurement = measured;
    return contention.slowdown();
  }
}
