package io.actormesh.runtime.call;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Key-value pairs that are propagated with a call and with all calls made on its behalf, such as a
 * tenant, a customer group or a canary flag. Each entry is named after the request header that
 * supplied it, and traffic rules can match on the entries.
 *
 * <p>{@link #with} accepts at most {@value #MAX_ENTRIES} entries. A name is a case-insensitive HTTP
 * header name of 1 to {@value #MAX_NAME_LENGTH} characters. A value has at most {@value
 * #MAX_VALUE_LENGTH} characters and no control characters. Merged baggage and the metadata of a
 * gRPC stub can exceed these limits, up to a total size of 64 KiB. Instances are immutable.
 *
 * <p>Baggage also carries the request headers that are propagated only because a rule refers to
 * them. These are not entries, and do not count toward the limits.
 *
 * <p>Such a header never causes a rejection, and does not appear in {@link #toMap}, in taps or in
 * requests to external services. These rules apply to it:
 *
 * <ul>
 *   <li>Credentials, values longer than {@value #MAX_VALUE_LENGTH} characters and values with
 *       control characters are replaced by a SHA-256 digest. Conditions and keys give the same
 *       result for the digest as for the value, but {@link #get} returns null. Credentials are the
 *       headers {@code Authorization}, {@code Proxy-Authorization}, {@code Cookie}, {@code
 *       X-API-Key}, {@code X-Mesh-Explain} and {@code Mesh-Fault-Authorization}, and the configured
 *       API key header.
 *   <li>Rules see the last value of a repeated header. A condition with non-ASCII characters
 *       matches a header in UTF-8 or ISO-8859-1.
 *   <li>{@code Content-Length}, {@code Transfer-Encoding}, {@code Mesh-Fault} and {@code
 *       Mesh-Mirror} are not propagated.
 *   <li>A call carries at most 64 KiB of these headers, which is more than 180, and omits the rest.
 * </ul>
 *
 * <p>The ingress reads header values as ISO-8859-1, so the bytes 0x80 to 0x9F of UTF-8 text are
 * control characters.
 */
public final class Baggage {

  /** The maximum number of entries. */
  public static final int MAX_ENTRIES = 16;

  /** The maximum length of a name, in characters. */
  public static final int MAX_NAME_LENGTH = 64;

  /** The maximum length of a value, in characters. */
  public static final int MAX_VALUE_LENGTH = 256;

  /** The empty baggage. */
  public static final Baggage EMPTY = new Baggage(new String[0], false, Map.of());

  /** The maximum size of the entries, and separately of the rule headers; see {@link #size}. */
  private static final int MAX_SIZE = 64 * 1024;

  /** The size that an entry has in addition to its name and value, as in HTTP/2 and gRPC. */
  private static final int ENTRY_OVERHEAD = 32;

  private static final String TOKEN_SYMBOLS = "!#$%&'*+.^_`|~-";

  // Names and values alternate. With few entries, a linear search is faster than hashing.
  private final String[] entries;

  /** Whether the entries may exceed the limits of {@link #with}. */
  private final boolean large;

  private final Map<String, RuleHeader> ruleHeaders;

  private Baggage(String[] entries, boolean large, Map<String, RuleHeader> ruleHeaders) {
    this.entries = entries;
    this.large = large;
    this.ruleHeaders = ruleHeaders;
    if (large && entriesSize() > MAX_SIZE) {
      throw new IllegalArgumentException(
          "baggage: total size of " + entriesSize() + " (expected: at most " + MAX_SIZE + ")");
    }
  }

  /**
   * Returns baggage whose entries are limited only by their total size.
   *
   * @param values the values by lowercase name
   * @throws IllegalArgumentException if the total size exceeds 64 KiB
   * @hidden
   */
  @ApiStatus.Internal
  public static Baggage of(Map<String, String> values) {
    if (values.isEmpty()) {
      return EMPTY;
    }
    String[] entries = new String[2 * values.size()];
    boolean large = values.size() > MAX_ENTRIES;
    int index = 0;
    for (Map.Entry<String, String> entry : values.entrySet()) {
      entries[index++] = entry.getKey();
      entries[index++] = entry.getValue();
      large |= !isValidName(entry.getKey()) || !isValidValue(entry.getValue());
    }
    return new Baggage(entries, large, Map.of());
  }

  /**
   * Returns the value for the given lowercase name, or null if there is none. Without such an
   * entry, it returns a header that is propagated for a rule, unless that header contains
   * credentials or is not a valid value. This method does not allocate.
   */
  public @Nullable String get(String name) {
    int index = indexOf(name);
    if (index >= 0) {
      return entries[index + 1];
    }
    RuleHeader header = ruleHeader(name);
    return header == null || header.digest() ? null : header.value();
  }

  /**
   * Returns the value that rules see for the given lowercase name, which may be a digest, or null
   * if there is none.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public @Nullable String forRule(String name) {
    int index = indexOf(name);
    if (index >= 0) {
      return entries[index + 1];
    }
    RuleHeader header = ruleHeader(name);
    return header == null ? null : header.value();
  }

  /**
   * Returns the names for which {@link #forRule} has a value, as a mutable list.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<String> namesForRules() {
    List<String> names = new ArrayList<>(ruleHeaders.keySet());
    for (int i = 0; i < entries.length; i += 2) {
      names.add(entries[i]);
    }
    return names;
  }

  /** Returns whether this baggage has neither entries nor headers for rules. */
  public boolean isEmpty() {
    return entries.length == 0 && ruleHeaders.isEmpty();
  }

  /**
   * Returns a copy with the given entry added, replacing any existing entry of the same name.
   *
   * @throws IllegalArgumentException if the name or value is invalid, or if the result would have
   *     more than {@value #MAX_ENTRIES} entries
   */
  public Baggage with(String name, String value) {
    String key = name.toLowerCase(Locale.ROOT);
    validate(key, value);
    int existingIndex = indexOf(key);
    if (existingIndex < 0 && entries.length >= 2 * MAX_ENTRIES) {
      throw new IllegalArgumentException(
          "baggage: too many entries to add "
              + key
              + " (expected: at most "
              + MAX_ENTRIES
              + " entries)");
    }
    int index = existingIndex < 0 ? entries.length : existingIndex;
    String[] copy = Arrays.copyOf(entries, Math.max(entries.length, index + 2));
    copy[index] = key;
    copy[index + 1] = value;
    return new Baggage(copy, large, ruleHeaders);
  }

  /**
   * Returns a copy with the given rule headers instead of the current ones. A rule must not fail a
   * call, so the headers that exceed a total size of 64 KiB are omitted.
   *
   * @param headers the headers by lowercase name
   * @hidden
   */
  @ApiStatus.Internal
  public Baggage withRuleHeaders(Map<String, RuleHeader> headers) {
    if (headers.isEmpty() && ruleHeaders.isEmpty()) {
      return this;
    }
    if (sizeOf(headers) <= MAX_SIZE) {
      return new Baggage(entries, large, Map.copyOf(headers));
    }
    TreeMap<String, RuleHeader> kept = new TreeMap<>(headers);
    int size = sizeOf(kept);
    while (size > MAX_SIZE) {
      Map.Entry<String, RuleHeader> last = Objects.requireNonNull(kept.pollLastEntry());
      size -= sizeOf(last.getKey(), last.getValue().value());
    }
    return new Baggage(entries, large, Map.copyOf(kept));
  }

  /**
   * Returns the headers that are propagated only for rules, by lowercase name.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Map<String, RuleHeader> ruleHeaders() {
    return ruleHeaders;
  }

  /**
   * Returns whether this baggage has no rule headers and is within the limits of {@link #with}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean isBasic() {
    return !large && ruleHeaders.isEmpty();
  }

  /**
   * Returns the number of characters in all names and values, plus 32 for each entry or rule
   * header.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public int size() {
    return ruleHeaders.isEmpty() ? entriesSize() : entriesSize() + sizeOf(ruleHeaders);
  }

  /**
   * Returns the result of merging this baggage into {@code base}. If both contain a name, the value
   * from this baggage takes precedence.
   *
   * @throws IllegalArgumentException if the total size of the result would exceed 64 KiB
   */
  public Baggage over(Baggage base) {
    if (isEmpty() || base.isEmpty()) {
      return isEmpty() ? base : this;
    }
    String[] merged = Arrays.copyOf(base.entries, base.entries.length + entries.length);
    int length = base.entries.length;
    for (int i = 0; i < entries.length; i += 2) {
      int index = base.indexOf(entries[i]);
      if (index < 0) {
        index = length;
        length += 2;
      }
      merged[index] = entries[i];
      merged[index + 1] = entries[i + 1];
    }
    boolean isLarge = large || base.large || length > 2 * MAX_ENTRIES;
    Baggage result = new Baggage(Arrays.copyOf(merged, length), isLarge, base.ruleHeaders);
    if (ruleHeaders.isEmpty()) {
      return result;
    }
    Map<String, RuleHeader> headers = new HashMap<>(base.ruleHeaders);
    headers.putAll(ruleHeaders);
    return result.withRuleHeaders(headers);
  }

  /** Returns the entries as an unmodifiable map. */
  public Map<String, String> toMap() {
    Map<String, String> map = new TreeMap<>();
    for (int i = 0; i < entries.length; i += 2) {
      map.put(entries[i], entries[i + 1]);
    }
    return Collections.unmodifiableMap(map);
  }

  /**
   * Returns the entries for diagnostic output, with credentials redacted.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Map<String, String> redacted() {
    Map<String, String> map = new TreeMap<>(toMap());
    map.replaceAll((name, value) -> RuleHeader.isCredential(name) ? "(redacted)" : value);
    return Collections.unmodifiableMap(map);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Baggage baggage
        && toMap().equals(baggage.toMap())
        && ruleHeaders.equals(baggage.ruleHeaders);
  }

  @Override
  public int hashCode() {
    return toMap().hashCode() + ruleHeaders.hashCode();
  }

  @Override
  public String toString() {
    return redacted().toString();
  }

  private @Nullable RuleHeader ruleHeader(String name) {
    return ruleHeaders.isEmpty() ? null : ruleHeaders.get(name);
  }

  private int entriesSize() {
    int size = 0;
    for (int i = 0; i < entries.length; i += 2) {
      size += sizeOf(entries[i], entries[i + 1]);
    }
    return size;
  }

  private static int sizeOf(Map<String, RuleHeader> headers) {
    int size = 0;
    for (Map.Entry<String, RuleHeader> header : headers.entrySet()) {
      size += sizeOf(header.getKey(), header.getValue().value());
    }
    return size;
  }

  private static int sizeOf(String name, String value) {
    return name.length() + value.length() + ENTRY_OVERHEAD;
  }

  private int indexOf(String name) {
    for (int i = 0; i < entries.length; i += 2) {
      if (entries[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private static void validate(String name, String value) {
    if (!isValidName(name)) {
      throw new IllegalArgumentException(
          "name: '" + name + "' (expected: a valid HTTP header name)");
    }
    if (!isValidValue(value)) {
      throw new IllegalArgumentException(
          name
              + ": invalid value of "
              + value.length()
              + " characters (expected: at most "
              + MAX_VALUE_LENGTH
              + ", no control characters)");
    }
  }

  /**
   * Returns whether {@link #with} accepts the lowercase name.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static boolean isValidName(String name) {
    return !name.isEmpty()
        && name.length() <= MAX_NAME_LENGTH
        && name.chars().allMatch(Baggage::isTokenChar);
  }

  /**
   * Returns whether {@link #with} accepts the value.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static boolean isValidValue(String value) {
    return value.length() <= MAX_VALUE_LENGTH && value.chars().noneMatch(Character::isISOControl);
  }

  private static boolean isTokenChar(int character) {
    return (character >= 'a' && character <= 'z')
        || (character >= '0' && character <= '9')
        || TOKEN_SYMBOLS.indexOf(character) >= 0;
  }
}
