package io.actormesh.router.keyed;

import io.actormesh.router.KeyHash;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a keyed service that one node owns. Keys are assigned to partitions by hash,
 * and each partition is owned by one node at a time. A node publishes its partitions in an instance
 * label, because every Actormesh release propagates labels to other nodes. The bit set must not be
 * modified.
 *
 * @param field the name of the message field that contains the key, or {@link #NO_FIELD}
 * @param partitions the total number of partitions, which is the same on every node
 * @param held the numbers of the partitions that the node owns
 * @param alone whether the node's stored state is inaccessible to other nodes
 */
public record HeldPartitions(String field, int partitions, BitSet held, boolean alone) {

  /** The name of the instance label that lists the partitions that a node owns. */
  public static final String LABEL = "actormesh.keys";

  /**
   * The key field of a service whose callers pass the key outside the message. No message has a
   * field with this name.
   */
  public static final String NO_FIELD = "forKey()";

  /** The maximum number of partitions of a service. */
  public static final int MAX_PARTITIONS = 4096;

  /**
   * The maximum key length in characters. Journals store the key together with a name in a
   * 255-character column.
   */
  public static final int MAX_KEY_LENGTH = 200;

  private static final String ALONE_SUFFIX = ";alone";

  private static final Pattern LABEL_PATTERN =
      Pattern.compile("([^;]+);(\\d{1,4});([0-9,-]*)(;.*)?");
  private static final Pattern RANGE_PATTERN = Pattern.compile("\\d{1,4}(-\\d{1,4})?");

  /** Returns the partition of the given key. */
  public static int partitionOf(String key, int partitions) {
    return (int) Long.remainderUnsigned(KeyHash.of(key), partitions);
  }

  /** Returns whether the string is a valid entity key. */
  static boolean isValidKey(String key) {
    return !key.isEmpty() && key.length() <= MAX_KEY_LENGTH && firstInvalidCodePoint(key) < 0;
  }

  /**
   * Returns the first invalid code point in the key, or -1 if all code points are valid. U+0000 is
   * invalid because databases reject it. An unpaired surrogate is invalid because it is encoded as
   * a question mark, which would make distinct keys collide.
   */
  private static int firstInvalidCodePoint(String key) {
    for (int offset = 0; offset < key.length(); ) {
      int codePoint = key.codePointAt(offset);
      if (codePoint == 0
          || (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE)) {
        return codePoint;
      }
      offset += Character.charCount(codePoint);
    }
    return -1;
  }

  /**
   * Validates a key. Returns the error message, or empty if the key is valid.
   *
   * @param field the name of the key field, used as the subject of the message
   * @param key the value of the field, or null if the field is absent
   */
  public static Optional<String> validateKey(String field, @Nullable Object key) {
    String text = key == null ? "" : key.toString();
    if (text.isEmpty()) {
      return Optional.of(field + " is missing (expected: a non-empty entity key)");
    }
    if (text.length() > MAX_KEY_LENGTH) {
      return Optional.of(
          field
              + " has "
              + text.length()
              + " characters (expected: at most "
              + MAX_KEY_LENGTH
              + ")");
    }
    int invalid = firstInvalidCodePoint(text);
    return invalid < 0
        ? Optional.empty()
        : Optional.of(
            field
                + " contains the invalid character U+"
                + HexFormat.of().withUpperCase().toHexDigits((char) invalid)
                + " (expected: no U+0000 and no unpaired surrogates)");
  }

  /**
   * Validates the key of a call, which can be in the message, outside the message, or both. Returns
   * the error message, or empty if the key is valid.
   *
   * @param field the name of the key field, or {@link #NO_FIELD}
   * @param fieldValue the value of the key field, or null if the field is absent
   * @param entityKey the key that was passed outside the message, or null if there is none
   */
  public static Optional<String> validateKey(
      String field, @Nullable Object fieldValue, @Nullable String entityKey) {
    if (field.equals(NO_FIELD)) {
      return entityKey == null
          ? Optional.of(
              "the key is missing (expected: a key passed with forKey(key), because the service"
                  + " is hosted with Placement.keyed() and its messages have no key field)")
          : validateKey("the key", entityKey);
    }
    Optional<String> problem = validateKey(field, fieldValue);
    if (problem.isPresent() || entityKey == null || entityKey.equals(String.valueOf(fieldValue))) {
      return problem;
    }
    return validateKey("the key", entityKey)
        .or(
            () ->
                Optional.of(
                    "forKey('"
                        + entityKey
                        + "') contradicts the message's key field "
                        + field
                        + ", which is '"
                        + fieldValue
                        + "' (expected: the same key, or a client without forKey)"));
  }

  /** Returns the name of the key for display: the key field, or "key" if there is no such field. */
  public static String keyName(String field) {
    return field.equals(NO_FIELD) ? "key" : field;
  }

  /**
   * Returns the value of the registry label that publishes these partitions, such as {@code
   * cartId;64;0-15,17}: the key field, the total number of partitions, and the partitions that this
   * node owns. The suffix {@code ;alone} means that other nodes cannot access this node's stored
   * state.
   */
  public String toLabelValue() {
    return field + ';' + partitions + ';' + ranges(held) + (alone ? ALONE_SUFFIX : "");
  }

  /** Formats partition numbers as ranges, such as {@code 0-15,17}. */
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

  /**
   * Parses the output of {@link #ranges}. Ranges that are malformed or not entirely below {@code
   * limit} are ignored.
   */
  static BitSet parseRanges(String ranges, int limit) {
    BitSet numbers = new BitSet();
    for (String range : ranges.split(",", -1)) {
      if (!RANGE_PATTERN.matcher(range).matches()) {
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

  /** Parses a label value. Returns empty if the value is malformed. */
  public static Optional<HeldPartitions> parse(String label) {
    Matcher matcher = LABEL_PATTERN.matcher(label);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int partitions = Integer.parseInt(matcher.group(2));
    BitSet held = parseRanges(matcher.group(3), partitions);
    return partitions == 0
        ? Optional.empty()
        : Optional.of(
            new HeldPartitions(
                matcher.group(1), partitions, held, ALONE_SUFFIX.equals(matcher.group(4))));
  }
}
