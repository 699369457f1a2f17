package io.actormesh.router.keyed;

import java.util.BitSet;
import java.util.Map;

/**
 * The partitions of a keyed service that are on their way from or to a node, as a label of its
 * instance has them: {@code 3-4;17}. The sets are not to be changed.
 *
 * @param offered those that sharding takes from the node, and whose actors may still run there
 * @param wanted those that sharding has given to the node, and that another one still offers
 */
public record MovingPartitions(BitSet offered, BitSet wanted) {

  /** An instance without such partitions does not have it. */
  public static final String LABEL = "actormesh.keys-moving";

  /** What the labels of an instance say; what cannot be read counts as none. */
  public static MovingPartitions of(Map<String, String> labels) {
    String[] parts = labels.getOrDefault(LABEL, ";").split(";", -1);
    return new MovingPartitions(
        HeldPartitions.numbers(parts[0], HeldPartitions.MOST),
        HeldPartitions.numbers(parts.length > 1 ? parts[1] : "", HeldPartitions.MOST));
  }

  /** Whether none is on its way. */
  public boolean isEmpty() {
    return offered.isEmpty() && wanted.isEmpty();
  }

  /** As the label says it. */
  public String text() {
    return HeldPartitions.ranges(offered) + ';' + HeldPartitions.ranges(wanted);
  }
}
