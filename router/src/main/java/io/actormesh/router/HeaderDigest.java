package io.actormesh.router;

import io.actormesh.runtime.util.Sha256;
import java.util.HexFormat;
import org.jetbrains.annotations.ApiStatus;

/**
 * A fixed-length substitute for a header value that is long or secret. Rules only compare and hash
 * values, so a digest contains the value's {@link KeyHash} and its SHA-256 hash. A rule gives the
 * same result for a value and for its digest. The format is part of the protocol between nodes.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HeaderDigest {

  private static final String PREFIX = "mesh-digest:";
  private static final int KEY_HASH_END = PREFIX.length() + 16;
  private static final int LENGTH = KEY_HASH_END + 64;

  private HeaderDigest() {}

  /** Returns the digest of a value. */
  public static String of(String value) {
    HexFormat hex = HexFormat.of();
    return PREFIX + hex.toHexDigits(KeyHash.of(value)) + Sha256.hex(value);
  }

  /** Returns whether the text has the format of a digest. */
  public static boolean isDigest(String text) {
    if (text.length() != LENGTH || !text.startsWith(PREFIX)) {
      return false;
    }
    for (int i = PREFIX.length(); i < LENGTH; i++) {
      if (!HexFormat.isHexDigit(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the {@link KeyHash} of a header value, given either the value or its digest. */
  static long keyHash(String text) {
    long hash =
        isDigest(text) ? HexFormat.fromHexDigitsToLong(text, PREFIX.length(), KEY_HASH_END) : 0;
    return hash == 0 ? KeyHash.of(text) : hash;
  }
}
