package io.actormesh.runtime.contract;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Utility methods that derive wire names and tags from Java names.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class WireNames {
  static final String SYNTAX = "[a-z][a-z0-9-]{0,62}";

  private static final Pattern VALID = Pattern.compile(SYNTAX);
  // Matches the word boundaries in a camel-case name: between a lowercase letter or digit and an
  // uppercase letter (Reserve|Stock, Sha256|Sum), and between an acronym and the next word
  // (HTTP|Call).
  private static final Pattern WORD_START =
      Pattern.compile("(?<=[\\p{Ll}\\p{Nd}])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})");
  private static final int FNV_OFFSET = 0x811c9dc5;
  private static final int FNV_PRIME = 0x01000193;

  private WireNames() {}

  /** Returns 16 hexadecimal digits that identify a text without revealing it. */
  static String digest(String text) {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of()
        .toHexDigits(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits());
  }

  static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }

  /** Returns a Java name in kebab case, such as {@code reserve-stock}. */
  public static String kebab(String javaName) {
    return WORD_START.matcher(javaName).replaceAll("-").replace('_', '-').toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the number that identifies a name on the wire: the FNV-1a hash of its UTF-16 code
   * units, with the low three bits cleared for use by codecs. The algorithm must never change,
   * because nodes of different versions must compute the same tag.
   *
   * <p>See Glenn Fowler, Landon Curt Noll and Kiem-Phong Vo, "The FNV Non-Cryptographic Hash
   * Algorithm".
   */
  public static int tag(String name) {
    int hash = FNV_OFFSET;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * FNV_PRIME;
    }
    // The low bits of FNV-1a are poorly mixed, so fold in the high bits before clearing the low
    // three bits.
    return (hash ^ (hash >>> 16)) & ~7;
  }
}
