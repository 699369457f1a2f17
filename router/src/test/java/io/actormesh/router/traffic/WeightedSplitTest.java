package io.actormesh.router.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.KeyHash;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/**
 * Tests the distribution of keys over groups. Each share must be within six standard deviations of
 * its binomial mean.
 */
class WeightedSplitTest {

  private static final int KEYS = 20_000;

  @Property(tries = 30, seed = "1")
  void eachGroupReceivesItsShareOfKeys(
      @ForAll @Size(min = 1, max = 6) List<@IntRange(max = 100) Integer> weights) {
    int total = weights.stream().mapToInt(Integer::intValue).sum();
    Assume.that(total > 0);
    int[] keys = new int[weights.size()];
    Arrays.stream(assignGroups(weights)).forEach(group -> keys[group]++);
    for (int i = 0; i < keys.length; i++) {
      double share = weights.get(i) / (double) total;
      assertThat(Math.abs(keys[i] - share * KEYS)).isLessThanOrEqualTo(tolerance(share));
    }
  }

  @Property(tries = 30, seed = "1")
  void increasingWeightMovesOnlyNecessaryKeysToThatGroup(
      @ForAll @Size(min = 2, max = 6) List<@IntRange(min = 1, max = 100) Integer> weights,
      @ForAll @IntRange(min = 1, max = 100) int increase) {
    int[] before = assignGroups(weights);
    List<Integer> grown = new java.util.ArrayList<>(weights);
    grown.set(0, weights.get(0) + increase);
    int[] after = assignGroups(grown);
    int moved = 0;
    for (int i = 0; i < KEYS; i++) {
      if (before[i] != after[i]) {
        moved++;
        assertThat(after[i]).isZero();
      }
    }
    double total = weights.stream().mapToInt(Integer::intValue).sum();
    double expected = grown.get(0) / (total + increase) - weights.get(0) / total;
    assertThat(Math.abs(moved - expected * KEYS)).isLessThanOrEqualTo(tolerance(expected));
  }

  @Test
  void excludingGroupMovesOnlyItsKeys() {
    WeightedSplit split = split(List.of(5, 95, 0));
    for (int i = 0; i < KEYS; i++) {
      long key = KeyHash.of(i);
      int first = split.choose(key, 0);
      assertThat(first).isLessThan(2);
      assertThat(split.choose(key, 1L << 2)).isEqualTo(first);
      assertThat(split.choose(key, 1L << first)).isEqualTo(1 - first);
      assertThat(split.choose(key, 0b11)).isEqualTo(2);
    }
  }

  private static int[] assignGroups(List<Integer> weights) {
    WeightedSplit split = split(weights);
    int[] groups = new int[KEYS];
    for (int i = 0; i < KEYS; i++) {
      groups[i] = split.choose(KeyHash.of("customer-" + i), 0);
    }
    return groups;
  }

  private static WeightedSplit split(List<Integer> weights) {
    Map<String, Integer> groups = new TreeMap<>();
    for (int i = 0; i < weights.size(); i++) {
      groups.put("group-" + i, weights.get(i));
    }
    return new WeightedSplit(groups);
  }

  private static double tolerance(double share) {
    return 6 * Math.sqrt(KEYS * share * (1 - share)) + 1;
  }
}
