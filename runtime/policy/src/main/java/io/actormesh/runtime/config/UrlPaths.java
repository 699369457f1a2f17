package io.actormesh.runtime.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.util.PercentDecoding;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts between the spellings of a URL path.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class UrlPaths {

  /** The characters that a segment can contain without percent-encoding (RFC 3986, 3.3). */
  private static final String LITERALS = "\\w.~!$&'()*+,;=:@-";

  private static final Pattern LITERAL = Pattern.compile("[" + LITERALS + "]");
  private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}++");
  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

  /** Accepts the paths that the ingress forwards, except those that suggest a wildcard. */
  static final TextRule RULE =
      TextRule.of(
          "a URL path such as /billing or /, with at most 1024 characters, and without a query, dot"
              + " segments or wildcards. Percent-encode spaces, braces and a literal * (%2A)",
          "(?i)(?=/.{0,1023}$)(?!//|.*(/\\*|\\*$|%00|/(\\.|%2e){1,2}([/;]|$)))"
              + "(?:[/\\P{ASCII}"
              + LITERALS
              + "]|%\\p{XDigit}{2})++");

  private UrlPaths() {}

  /** Percent-encodes the characters outside of ASCII as UTF-8. */
  static String toAscii(String path) {
    return NOT_ASCII.matcher(path).replaceAll(text -> encode(text.group()));
  }

  /** Returns the spelling that has only the necessary escapes, in uppercase. */
  public static String normalize(String path) {
    return PercentDecoding.decodeOctets(
        toAscii(path), octet -> !LITERAL.matcher(Character.toString(octet)).matches());
  }

  /**
   * Decodes the escapes of a path as UTF-8.
   *
   * @param reserved the ASCII characters that stay encoded
   */
  public static String decode(String path, String reserved) {
    return ESCAPES
        .matcher(path)
        .replaceAll(
            escapes ->
                Matcher.quoteReplacement(
                    PercentDecoding.decodeUtf8(escapes.group().getBytes(UTF_8), reserved)));
  }

  private static String encode(String text) {
    return PERCENT.formatHex(text.getBytes(UTF_8));
  }
}
