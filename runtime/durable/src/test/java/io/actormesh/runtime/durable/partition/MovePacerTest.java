package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MovePacerTest {

  private final MovePacer pacer = new MovePacer(at(0));

  /** Returns a timestamp near {@link Long#MAX_VALUE}, so that the tests cover clock wraparound. */
  private static long at(long millis) {
    return Long.MAX_VALUE - 1_000_000 + Duration.ofMillis(millis).toNanos();
  }

  @Test
  void fastMovesAllowFourRebalancesPerSecond() {
    assertThat(pacer.tryRebalance(at(0))).isTrue();
    pacer.update(at(20), true);

    assertThat(pacer.tryRebalance(at(249))).isFalse();
    assertThat(pacer.tryRebalance(at(250))).isTrue();
  }

  @Test
  void slowMoveIsFollowedByPauseFourTimesAsLong() {
    pacer.update(at(1000), false);
    pacer.update(at(1100), true);
    pacer.update(at(1300), true);
    pacer.update(at(1350), false);

    assertThat(pacer.tryRebalance(at(2499))).isFalse();
    assertThat(pacer.tryRebalance(at(2500))).isTrue();
  }

  @Test
  void pauseIsLimitedToTwoSeconds() {
    pacer.update(at(14_000), true);

    assertThat(pacer.tryRebalance(at(15_999))).isFalse();
    assertThat(pacer.tryRebalance(at(16_000))).isTrue();
  }

  @Test
  void noRebalanceWithinOneSecondOfMembershipChange() {
    pacer.onMembershipChange(at(5000));

    assertThat(pacer.tryRebalance(at(5999))).isFalse();
    assertThat(pacer.tryRebalance(at(6000))).isTrue();
  }

  @Test
  void drainPausesForDurationOfLastMoveIfTimePermits() {
    pacer.update(at(300), true);

    assertThat(pacer.mayHandOff(at(599), Duration.ofSeconds(5))).isFalse();
    assertThat(pacer.mayHandOff(at(600), Duration.ofSeconds(5))).isTrue();
    assertThat(pacer.mayHandOff(at(399), Duration.ofMillis(400))).isFalse();
    assertThat(pacer.mayHandOff(at(400), Duration.ofMillis(400))).isTrue();
    assertThat(pacer.mayHandOff(at(300), Duration.ZERO)).isTrue();
  }
}
