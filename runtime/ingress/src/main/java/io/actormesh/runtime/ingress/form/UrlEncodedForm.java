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
  private UrlEncodedForm() {}

  /** Passes the name and the value of each field to a consumer, in order. */
  public static void parse(
      byte[] body, @Nullable String contentType, BiConsumer<String, String> fields) {
    String[] pairs = new String(body, ISO_8859_1).split("&", -1);
    Charset charset = FormText.charsetOf(contentType, "form");
    for (String pair : pairs) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        fields.accept(
            unescape(parts[0], charset), parts.length == 1 ? "" : unescape(parts[1], charset));
      }
    }
  }

  private static String unescape(String text, Charset charset) {
    try {
      return FormText.decode(
          URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1), charset, "form");
    } catch (IllegalArgumentException e) {
      throw FormText.invalid(
          "Invalid percent-encoding in the form: '%' must be followed by two hexadecimal digits.");
    }
  }
}
