package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MoveLimitTest {

  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

  @Test
  void normalLimitIsOneSixtyFourthButAtLeastOnePartition() {
    assertThat(new MoveLimit(3, DRAIN_TIMEOUT).normalLimit()).isEqualTo(1);
    assertThat(new MoveLimit(64, DRAIN_TIMEOUT).normalLimit()).isEqualTo(1);
    assertThat(new MoveLimit(4096, DRAIN_TIMEOUT).normalLimit()).isEqualTo(64);
  }

  @Test
  void limitGrowsToAllPartitionsAsDrainTimeoutApproaches() {
    MoveLimit limit = new MoveLimit(64, DRAIN_TIMEOUT);
    assertThat(limit.limitAfter(Duration.ofSeconds(10))).isEqualTo(1);
    assertThat(limit.limitAfter(Duration.ofSeconds(15))).isEqualTo(8);
    assertThat(limit.limitAfter(Duration.ofSeconds(19))).isEqualTo(64);
    assertThat(limit.limitAfter(Duration.ofDays(1))).isEqualTo(64);
  }

  @Test
  void drainStepsShareRemainderOfFirstHalfOfTimeout() {
    Duration elapsed = Duration.ofSeconds(2);
    assertThat(new MoveLimit(64, DRAIN_TIMEOUT).timePerStep(elapsed, 16)).hasMillis(500);
    assertThat(new MoveLimit(640, DRAIN_TIMEOUT).timePerStep(elapsed, 151)).hasMillis(500);
    assertThat(new MoveLimit(64, DRAIN_TIMEOUT).timePerStep(DRAIN_TIMEOUT, 16)).isNegative();
  }

  @Test
  void zeroDrainTimeoutMovesAllPartitionsConcurrently() {
    assertThat(new MoveLimit(100, Duration.ZERO).limitAfter(PartitionAllocation.REBALANCE_INTERVAL))
        .isEqualTo(100);
  }
}
