package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code application/x-www-form-urlencoded} bodies. Netty's {@code QueryStringDecoder} is
 * for URLs: it silently drops everything after a {@code #}, and replaces invalid bytes.
 */
public final class UrlEncodedForm {
  static final String MEDIA_TYPE = "application/x-www-form-urlencoded";

  private static final int MAX_FIELDS = MultipartParser.MAX_PARTS;

  /** The estimated heap size of a map entry, a list and two strings. */
  private static final long BYTES_PER_FIELD = 192;

  private UrlEncodedForm() {}

  /** Returns whether a {@code Content-Type} header declares this encoding. */
  public static boolean matches(@Nullable String contentType) {
    return contentType != null && HeaderValue.parse(contentType).type().equals(MEDIA_TYPE);
  }

  /** Returns the maximum heap size of the fields of a form, excluding their text. */
  public static long maxOverhead(long length) {
    return BYTES_PER_FIELD * Math.min(length - length / 2, MAX_FIELDS);
  }

  /**
   * Passes the name and the value of each field to a consumer, in order. A form with too many
   * fields is rejected before any field is created.
   */
  public static void parse(
      byte[] body, @Nullable String contentType, BiConsumer<String, String> fields) {
    Charset charset = FormText.charsetOf(contentType, "form");
    checkFieldCount(body);
    for (int start = 0; start < body.length; ) {
      int end = indexOf(body, '&', start, body.length);
      if (end > start) {
        int equals = indexOf(body, '=', start, end);
        fields.accept(
            unescape(body, start, equals, charset),
            equals == end ? "" : unescape(body, equals + 1, end, charset));
      }
      start = end + 1;
    }
  }

  private static void checkFieldCount(byte[] body) {
    int count = 0;
    for (int i = 0; i < body.length; i++) {
      boolean startsField = body[i] != '&' && (i == 0 || body[i - 1] == '&');
      if (startsField && ++count > MAX_FIELDS) {
        throw FormText.invalid(
            "The form has more than " + MAX_FIELDS + " fields. Send a long list as JSON.");
      }
    }
  }

  /** Returns the index of a separator in a range, or the end of the range if it has none. */
  private static int indexOf(byte[] body, char separator, int start, int end) {
    int index = start;
    while (index < end && body[index] != separator) {
      index++;
    }
    return index;
  }

  private static String unescape(byte[] body, int start, int end, Charset charset) {
    String text = new String(body, start, end - start, ISO_8859_1);
    try {
      return FormText.decode(
          URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1), charset, "form");
    } catch (IllegalArgumentException e) {
      throw FormText.invalid(
          "Invalid percent-encoding in the form: '%' must be followed by two hexadecimal digits.");
    }
  }
}
