package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;

/**
 * Validation of authenticated identities, such as the subject of a token or the name of an API key.
 * A valid identity has 1 to {@value #MAX_LENGTH} characters, no control characters, and no leading
 * or trailing whitespace.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Identity {

  /** The maximum length of an identity, in characters. */
  public static final int MAX_LENGTH = 256;

  private Identity() {}

  /** Returns whether {@code text} is a valid identity. */
  public static boolean isValid(String text) {
    boolean valid =
        !text.isEmpty() && text.length() <= MAX_LENGTH && text.strip().length() == text.length();
    for (int i = 0; valid && i < text.length(); i++) {
      valid = !Character.isISOControl(text.charAt(i));
    }
    return valid;
  }

  /**
   * Checks that {@code text} is a valid identity and returns it.
   *
   * @throws IllegalArgumentException if {@code text} is not a valid identity
   */
  public static String require(String text) {
    if (!isValid(text)) {
      throw new IllegalArgumentException(
          "Invalid identity of "
              + text.length()
              + " characters (expected: 1 to "
              + MAX_LENGTH
              + " characters, no control characters, no leading or trailing whitespace)");
    }
    return text;
  }
}
