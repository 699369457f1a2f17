package io.actormesh.runtime.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Locale;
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
  private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");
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
    return ESCAPE
        .matcher(toAscii(path))
        .replaceAll(
            escape -> {
              String character = new String(PERCENT.parseHex(escape.group()), ISO_8859_1);
              return LITERAL.matcher(character).matches()
                  ? Matcher.quoteReplacement(character)
                  : escape.group().toUpperCase(Locale.ROOT);
            });
  }

  /**
   * Decodes the escapes of a path as UTF-8.
   *
   * @param reserved the characters that stay encoded
   */
  public static String decode(String path, String reserved) {
    return ESCAPES
        .matcher(path)
        .replaceAll(
            escapes -> {
              String text = new String(PERCENT.parseHex(escapes.group()), UTF_8);
              for (int i = 0; i < reserved.length(); i++) {
                String character = reserved.substring(i, i + 1);
                text = text.replace(character, encode(character));
              }
              return Matcher.quoteReplacement(text);
            });
  }

  private static String encode(String text) {
    return PERCENT.formatHex(text.getBytes(UTF_8));
  }
}
