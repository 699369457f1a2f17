package io.actormesh.router.keyed;

import static java.util.stream.Collectors.joining;

import io.actormesh.router.KeyHash;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys whose entities still run on a node that has released their partitions. No other node may
 * start these entities. They are published in an instance label in the form {@code
 * partitions;whole;hashes}, such as {@code 3,17;17;9f0c2a6b1d4e8f03}. The label contains hashes,
 * because keys can be long and confidential. The bit sets must not be modified.
 *
 * @param partitions the released partitions that still have entities on the node
 * @param whole the partitions among them whose keys are all retained, because the label has no room
 *     to list their entities
 * @param hashes the hashes of the retained keys of the other partitions
 */
public record RetainedKeys(BitSet partitions, BitSet whole, Set<Long> hashes) {

  /** The name of the instance label. The label is absent if no key is retained. */
  public static final String LABEL = "actormesh.keys-retained";

  /** The maximum number of hashes in a label, which take about 2 KB. */
  public static final int MAX_HASHES = 128;

  private static final RetainedKeys NONE = new RetainedKeys(new BitSet(), new BitSet(), Set.of());

  private static final Pattern LABEL_PATTERN =
      Pattern.compile("([0-9,-]+);([0-9,-]*);((?:[0-9a-f]{16},?)*+)(;.*)?");

  public RetainedKeys {
    hashes = Set.copyOf(hashes);
  }

  /** Creates an instance that lists the keys of as many partitions as possible. */
  public static RetainedKeys from(Map<Integer, Set<String>> keysByPartition) {
    BitSet partitions = new BitSet();
    BitSet whole = new BitSet();
    Set<Long> hashes = new HashSet<>();
    List<Map.Entry<Integer, Set<String>>> smallestFirst =
        keysByPartition.entrySet().stream()
            .sorted(
                Comparator.<Map.Entry<Integer, Set<String>>>comparingInt(
                        entry -> entry.getValue().size())
                    .thenComparing(Map.Entry::getKey))
            .toList();
    for (Map.Entry<Integer, Set<String>> entry : smallestFirst) {
      partitions.set(entry.getKey());
      if (hashes.size() + entry.getValue().size() > MAX_HASHES) {
        whole.set(entry.getKey());
      } else {
        entry.getValue().forEach(key -> hashes.add(KeyHash.of(key)));
      }
    }
    return new RetainedKeys(partitions, whole, hashes);
  }

  /**
   * Parses the retained keys from an instance's labels. A malformed label is ignored, which leaves
   * its partitions {@linkplain MovingPartitions#outgoing outgoing}.
   */
  public static RetainedKeys of(Map<String, String> labels) {
    String label = labels.get(LABEL);
    Matcher matcher = label == null ? null : LABEL_PATTERN.matcher(label);
    if (matcher == null || !matcher.matches()) {
      return NONE;
    }
    Set<Long> hashes = new HashSet<>();
    String digits = matcher.group(3).replace(",", "");
    for (int from = 0; from < digits.length(); from += 16) {
      hashes.add(HexFormat.fromHexDigitsToLong(digits, from, from + 16));
    }
    return new RetainedKeys(
        HeldPartitions.parseRanges(matcher.group(1), HeldPartitions.MAX_PARTITIONS),
        HeldPartitions.parseRanges(matcher.group(2), HeldPartitions.MAX_PARTITIONS),
        hashes);
  }

  public boolean isEmpty() {
    return partitions.isEmpty();
  }

  /** Returns whether a key of the given partition is retained. */
  public boolean contains(String key, int partition) {
    return partitions.get(partition) && (whole.get(partition) || hashes.contains(KeyHash.of(key)));
  }

  /**
   * Returns the number of retained keys in the partitions that a node holds. A partition that is
   * retained as a whole counts as more keys than a label can list.
   */
  public long countIn(HeldPartitions owner) {
    BitSet held = owner.held();
    return whole.stream().filter(held::get).count() * (MAX_HASHES + 1)
        + hashes.stream()
            .filter(hash -> held.get((int) Long.remainderUnsigned(hash, owner.partitions())))
            .count();
  }

  /** Formats the retained keys as a label value. */
  public String toLabelValue() {
    return HeldPartitions.ranges(partitions)
        + ';'
        + HeldPartitions.ranges(whole)
        + ';'
        + hashes.stream().map(HexFormat.of()::toHexDigits).sorted().collect(joining(","));
  }
}
