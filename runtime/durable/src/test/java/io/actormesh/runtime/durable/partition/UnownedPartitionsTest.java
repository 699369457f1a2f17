package io.actormesh.runtime.durable.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.junit.jupiter.api.Test;

class UnownedPartitionsTest {

  private final UnownedPartitions partitions = new UnownedPartitions("cart");

  private boolean update(long seconds, int... unowned) {
    BitSet set = new BitSet();
    for (int partition : unowned) {
      set.set(partition);
    }
    return partitions.update(set, seconds * 1_000);
  }

  @Test
  void partitionWithoutAnOwnerIsReportedAndRepairedOncePerTimeout() {
    assertThat(update(0, 1, 2, 3)).isFalse();
    assertThat(partitions.warning()).isEmpty();
    assertThat(update(15, 1, 2)).isTrue();
    assertThat(update(29, 1, 2)).isFalse();
    assertThat(partitions.warning().orElseThrow())
        .contains("cart has had 2 partitions without an owner");
    assertThat(update(30, 1, 2)).isTrue();

    assertThat(update(31)).isFalse();
    assertThat(partitions.warning()).isEmpty();
  }

  @Test
  void longSeriesOfMovesIsNoFault() {
    for (int second = 0; second < 100; second++) {
      assertThat(update(second, second, second + 1)).isFalse();
    }
  }
}
