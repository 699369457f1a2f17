package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Parses {@code application/x-www-form-urlencoded} bodies. */
public final class UrlEncodedForm {
  private UrlEncodedForm() {}

  /** Passes the name and the value of each field to a consumer, in order. */
  public static void parse(
      byte[] body, @Nullable String contentType, BiConsumer<String, String> fields) {
    String[] pairs = new String(body, ISO_8859_1).split("&", -1);
    Charset charset = FormText.charsetOf(contentType, charsetField(pairs), "form");
    for (String pair : pairs) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        fields.accept(
            unescape(parts[0], charset), parts.length == 1 ? "" : unescape(parts[1], charset));
      }
    }
  }

  private static Charset charsetField(String[] pairs) {
    String prefix = FormText.CHARSET_FIELD + "=";
    for (String pair : pairs) {
      if (pair.startsWith(prefix)) {
        return FormText.charset(unescape(pair.substring(prefix.length()), UTF_8), UTF_8, "form");
      }
    }
    return UTF_8;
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
