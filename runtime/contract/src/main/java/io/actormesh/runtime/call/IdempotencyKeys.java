package io.actormesh.runtime.call;

import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;

/**
 * The syntax of idempotency keys. A key has 1 to {@value #MAX_LENGTH} printable ASCII characters
 * and no leading or trailing space. The keys that the mesh supplies start with a reserved prefix,
 * which tells the host how the key was created.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class IdempotencyKeys {

  /** The maximum length of a key, in characters. */
  public static final int MAX_LENGTH = 255;

  /** The retention of the keys of an operation that declares none. */
  public static final Duration DEFAULT_RETENTION = Duration.ofDays(1);

  private static final String RESERVED = "actormesh:";
  private static final String CALL = RESERVED + "call:";
  private static final String DELIVERY = RESERVED + "event:";

  private IdempotencyKeys() {}

  /** Returns whether {@code key} is a valid key, including one that the mesh supplied. */
  public static boolean isWellFormed(String key) {
    return !key.isEmpty()
        && key.length() <= MAX_LENGTH
        && key.trim().length() == key.length()
        && key.chars().allMatch(c -> c >= ' ' && c <= '~');
  }

  /**
   * Checks a key that the application or an external client chose, and returns it.
   *
   * @throws IllegalArgumentException if the key is invalid or has the reserved prefix
   */
  public static String require(String key) {
    if (!isWellFormed(key) || isSupplied(key)) {
      throw new IllegalArgumentException(
          "Invalid idempotency key "
              + describeDefect(key)
              + " (expected: 1 to "
              + MAX_LENGTH
              + " printable ASCII characters, such as a UUID, without a leading or trailing space"
              + " and without the prefix "
              + RESERVED
              + ")");
    }
    return key;
  }

  private static String describeDefect(String key) {
    for (int i = 0; i < key.length(); i++) {
      int c = key.codePointAt(i);
      if (c < ' ' || c > '~' || (c == ' ' && (i == 0 || i == key.length() - 1))) {
        return String.format(Locale.ROOT, "with the character U+%04X at index %d", c, i);
      }
    }
    return isSupplied(key) ? "with a reserved prefix" : "of " + key.length() + " characters";
  }

  /** Returns the key that protects the retries of one call, given 128 random bits. */
  public static String forCall(long high, long low) {
    return CALL + new UUID(high, low);
  }

  /** Returns the key of the call with the given number among the calls of an event's delivery. */
  public static String forDelivery(String deliveryId, int number) {
    return DELIVERY + deliveryId + ":" + number;
  }

  /** Returns the key of a named step of a delivery, given the hash of its name. */
  public static String forStep(String deliveryId, String nameHash) {
    return DELIVERY + deliveryId + ":step:" + nameHash;
  }

  /** Returns the key of one occurrence of a reminder, given its hash. */
  public static String forReminder(String occurrenceHash) {
    return DELIVERY + "reminder:" + occurrenceHash;
  }

  /** Returns whether the mesh supplied the key. */
  public static boolean isSupplied(String key) {
    return key.startsWith(RESERVED);
  }

  /** Returns whether the key was created by {@link #forCall}. */
  public static boolean isForCall(String key) {
    return key.startsWith(CALL);
  }

  /** Returns whether the key belongs to the delivery of an event or a reminder. */
  public static boolean isForDelivery(String key) {
    return key.startsWith(DELIVERY);
  }
}
