package io.actormesh.router.balance;

import io.actormesh.router.KeyHash;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * A Maglev consistent hashing balancer. Calls with equal keys are sent to the same endpoint. Keys
 * are distributed more evenly than with a hash ring, but a change of endpoints remaps slightly more
 * keys than necessary.
 *
 * <p>See Daniel Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer",
 * 2016. The table has 65,537 entries, as in Envoy, which keeps the imbalance within 1% for up to
 * 650 endpoints.
 */
public final class Maglev implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "maglev";

  private static final int TABLE_SIZE = 65_537;

  private final int hashBalanceFactor;

  /**
   * Creates a balancer.
   *
   * @param hashBalanceFactor the maximum load of an endpoint as a percentage of the mean load;
   *     greater than 100
   */
  public Maglev(int hashBalanceFactor) {
    this.hashBalanceFactor = hashBalanceFactor;
  }

  @Override
  public boolean isKeyBased() {
    return true;
  }

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    int[] table = buildTable(candidates);
    return new ConsistentHashPicker(
        candidates, key -> table[(int) Long.remainderUnsigned(key, TABLE_SIZE)], hashBalanceFactor);
  }

  /**
   * Builds the Maglev lookup table. Each endpoint has its own permutation of the table's entries.
   * The endpoints take turns claiming the next free entry in their permutation, and the number of
   * turns is proportional to the endpoint's weight.
   */
  private static int[] buildTable(CandidateEndpoints candidates) {
    int[] table = new int[TABLE_SIZE];
    Arrays.fill(table, -1);
    int size = candidates.size();
    double maxShare = 0;
    long[] next = new long[size];
    long[] skip = new long[size];
    for (int index = 0; index < size; index++) {
      maxShare = Math.max(maxShare, candidates.share(index));
      long hash = KeyHash.of(candidates.get(index).label());
      next[index] = Long.remainderUnsigned(hash, TABLE_SIZE);
      skip[index] = Long.remainderUnsigned(KeyHash.mix(hash), TABLE_SIZE - 1) + 1;
    }
    int[] order = sortedByLabel(candidates);
    int filled = 0;
    for (int round = 1; filled < TABLE_SIZE; round++) {
      for (int i = 0; i < size && filled < TABLE_SIZE; i++) {
        int index = order[i];
        double relativeWeight = candidates.share(index) / maxShare;
        // Each round adds the endpoint's relative weight to a running total. The endpoint claims a
        // table entry whenever that total reaches the next integer.
        if ((long) (round * relativeWeight) > (long) ((round - 1) * relativeWeight)) {
          claimEntry(table, next, skip[index], index);
          filled++;
        }
      }
    }
    return table;
  }

  /**
   * Returns the endpoint indexes sorted by label. All nodes must use the same order to build the
   * same table, because the order determines which endpoint gets an entry that several endpoints
   * prefer.
   */
  private static int[] sortedByLabel(CandidateEndpoints candidates) {
    return IntStream.range(0, candidates.size())
        .boxed()
        .sorted(Comparator.comparing(index -> candidates.get(index).label()))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private static void claimEntry(int[] table, long[] next, long skip, int index) {
    while (table[(int) next[index]] >= 0) {
      next[index] = (next[index] + skip) % TABLE_SIZE;
    }
    table[(int) next[index]] = index;
  }
}
