package io.actormesh.router.keyed;

import io.actormesh.router.KeyHash;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The part of a keyed service's keys that one node holds. Keys are divided into partitions by their
 * hash; a partition is on one node at a time. A node tells the others in a label of its instance,
 * which nodes of every release pass on. Immutable; the set is not to be changed.
 *
 * @param field the component of every message that has the key
 * @param partitions how many there are in all, the same on every node
 * @param held the numbers of those that the node holds
 * @param alone whether no other node can read the state that the node keeps
 */
public record HeldPartitions(String field, int partitions, BitSet held, boolean alone) {

  /** The label of an instance that says which partitions are there. */
  public static final String LABEL = "actormesh.keys";

  /** The most partitions that a service may have. */
  public static final int MOST = 4096;

  /** The longest key, in characters; journals keep it beside a name in a column of 255. */
  public static final int LONGEST_KEY = 200;

  private static final String ALONE = ";alone";

  private static final Pattern TEXT = Pattern.compile("([^;]+);(\\d{1,4});([0-9,-]*)(;.*)?");
  private static final Pattern RANGE = Pattern.compile("\\d{1,4}(-\\d{1,4})?");

  /** The partition of a key. */
  public static int of(String key, int partitions) {
    return (int) Long.remainderUnsigned(KeyHash.of(key), partitions);
  }

  /** Whether an actor can have that key. */
  static boolean isUsable(String key) {
    return !key.isEmpty() && key.length() <= LONGEST_KEY && unfit(key) < 0;
  }

  /**
   * The first character that a key must not have, or -1. Databases refuse U+0000, and half a
   * surrogate pair is stored and named as a question mark, which makes two keys one.
   */
  private static int unfit(String key) {
    for (int at = 0; at < key.length(); ) {
      int point = key.codePointAt(at);
      if (point == 0 || (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)) {
        return point;
      }
      at += Character.charCount(point);
    }
    return -1;
  }

  /**
   * What is wrong with a key, or empty if nothing is.
   *
   * @param field where it was looked for
   * @param key what stands there; null if nothing does
   */
  public static Optional<String> problem(String field, @Nullable Object key) {
    String text = key == null ? "" : key.toString();
    if (text.isEmpty()) {
      return Optional.of(field + " is missing (expected: what tells the actor that is meant)");
    }
    if (text.length() > LONGEST_KEY) {
      return Optional.of(
          field + " has " + text.length() + " characters (expected: at most " + LONGEST_KEY + ")");
    }
    int unfit = unfit(text);
    return unfit < 0
        ? Optional.empty()
        : Optional.of(
            field
                + " has U+"
                + HexFormat.of().withUpperCase().toHexDigits((char) unfit)
                + " (expected: text without U+0000 and without half a surrogate pair)");
  }

  /** As a label says it: {@code cartId;64;0-15,17}, and {@code ;alone}. */
  public String text() {
    return field + ';' + partitions + ';' + ranges(held) + (alone ? ALONE : "");
  }

  /** Numbers as a label has them: {@code 0-15,17}. */
  public static String ranges(BitSet held) {
    StringBuilder text = new StringBuilder();
    for (int from = held.nextSetBit(0); from >= 0; ) {
      int to = held.nextClearBit(from) - 1;
      text.append(from).append(to == from ? "" : "-" + to);
      from = held.nextSetBit(to + 1);
      text.append(from < 0 ? "" : ",");
    }
    return text.toString();
  }

  /** The numbers of {@link #ranges}, without ranges that cannot be read or reach the limit. */
  static BitSet numbers(String ranges, int limit) {
    BitSet numbers = new BitSet();
    for (String range : ranges.split(",", -1)) {
      if (!RANGE.matcher(range).matches()) {
        continue;
      }
      int dash = range.indexOf('-');
      int from = Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
      int to = dash < 0 ? from : Integer.parseInt(range.substring(dash + 1));
      if (from <= to && to < limit) {
        numbers.set(from, to + 1);
      }
    }
    return numbers;
  }

  /** What a label says; empty if it cannot be read. */
  public static Optional<HeldPartitions> parse(String label) {
    Matcher matcher = TEXT.matcher(label);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int partitions = Integer.parseInt(matcher.group(2));
    BitSet held = numbers(matcher.group(3), partitions);
    return partitions == 0
        ? Optional.empty()
        : Optional.of(
            new HeldPartitions(matcher.group(1), partitions, held, ALONE.equals(matcher.group(4))));
  }
}
