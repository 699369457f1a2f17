package io.actormesh.runtime.util;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/**
 * Decodes percent-encoding (RFC 3986, section 2.1) leniently: a {@code %} without two hexadecimal
 * digits is kept, and so is a plus sign. Access rules depend on the results.
 */
public final class PercentDecoding {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private PercentDecoding() {}

  /**
   * Replaces each escape with the character that has the octet's value.
   *
   * @param reserved selects the octets that stay encoded, in uppercase
   */
  public static String decodeOctets(String text, IntPredicate reserved) {
    if (text.indexOf('%') < 0) {
      return text;
    }
    StringBuilder decoded = new StringBuilder(text.length());
    int position = 0;
    while (position < text.length()) {
      int octet = escapedOctet(text, position);
      if (octet < 0) {
        decoded.append(text.charAt(position));
      } else if (reserved.test(octet)) {
        decoded.append('%').append(HEX.toHexDigits((byte) octet));
      } else {
        decoded.append((char) octet);
      }
      position += octet < 0 ? 1 : 3;
    }
    return decoded.toString();
  }

  /**
   * Decodes the escapes, and reads the result as UTF-8. Malformed sequences become U+FFFD.
   *
   * @param reserved the ASCII characters that stay encoded, in uppercase
   */
  public static String decodeUtf8(byte[] encoded, String reserved) {
    String octets =
        decodeOctets(new String(encoded, ISO_8859_1), octet -> reserved.indexOf(octet) >= 0);
    return new String(octets.getBytes(ISO_8859_1), UTF_8);
  }

  /** Returns the octet that is percent-encoded at the index, or -1 if there is none. */
  private static int escapedOctet(String text, int index) {
    boolean escaped =
        text.charAt(index) == '%'
            && index + 2 < text.length()
            && HexFormat.isHexDigit(text.charAt(index + 1))
            && HexFormat.isHexDigit(text.charAt(index + 2));
    return escaped ? HexFormat.fromHexDigits(text, index + 1, index + 3) : -1;
  }
}
