package io.actormesh.router.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class HeldPartitionsTest {

  @Property(tries = 200, seed = "1")
  void labelValueRoundTrips(
      @ForAll Set<@IntRange(max = 63) Integer> numbers, @ForAll boolean alone) {
    BitSet held = new BitSet();
    numbers.forEach(held::set);
    HeldPartitions partitions = new HeldPartitions("cartId", 64, held, alone);

    assertThat(HeldPartitions.parse(partitions.toLabelValue())).contains(partitions);
  }

  @Example
  void labelUsesRangesAndInvalidValuesAreIgnored() {
    BitSet held = new BitSet();
    held.set(0, 16);
    held.set(17);
    assertThat(new HeldPartitions("customer.id", 64, held, false).toLabelValue())
        .isEqualTo("customer.id;64;0-15,17");
    assertThat(HeldPartitions.parse("")).isEmpty();
    assertThat(HeldPartitions.parse("cartId;0;")).isEmpty();
    // A newer release may add fields to the label that this release does not know.
    assertThat(HeldPartitions.parse("cartId;64;3,99,7-5;more").orElseThrow().held().stream())
        .containsExactly(3);
  }

  @Example
  void partitioningIsUniformAndStableAcrossReleases() {
    int[] counts = new int[64];
    IntStream.range(0, 64_000).forEach(i -> counts[HeldPartitions.partitionOf("cart-" + i, 64)]++);
    assertThat(Arrays.stream(counts).boxed()).allMatch(count -> count > 850 && count < 1150);
    // Every release must map a key to the same partition.
    assertThat(HeldPartitions.partitionOf("42", 64)).isEqualTo(PARTITION_OF_KEY_42);
  }

  private static final int PARTITION_OF_KEY_42 = 44;
}
