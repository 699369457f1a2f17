package io.actormesh.runtime.ingress.form;

import static java.util.Objects.requireNonNullElse;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value of a {@code Content-Type} or {@code Content-Disposition} header. Parsing accepts what
 * real clients send in addition to the grammar of RFC 9110, and takes linear time.
 *
 * @param type the text before the parameters, in lowercase
 * @param parameters the first value of each parameter, by its name in lowercase
 */
record HeaderValue(String type, Map<String, String> parameters) {

  static HeaderValue parse(@Nullable String header) {
    String text = requireNonNullElse(header, "");
    int position = indexOfAny(text, ";", 0);
    String type = text.substring(0, position).strip().toLowerCase(Locale.ROOT);
    Map<String, String> parameters = new HashMap<>();
    int lastQuote = text.lastIndexOf('"');
    while (position < text.length()) {
      int start = position + 1;
      position = indexOfAny(text, ";=", start);
      if (text.startsWith("=", position)) {
        String name = text.substring(start, position).strip().toLowerCase(Locale.ROOT);
        start = skipSpaces(text, position + 1);
        StringBuilder value = new StringBuilder();
        if (start < lastQuote && text.charAt(start) == '"') {
          position = indexOfAny(text, ";", unquote(text, start + 1, lastQuote, value));
        } else {
          position = indexOfAny(text, ";", start);
          value.append(text.substring(start, position).strip());
        }
        parameters.putIfAbsent(name, value.toString());
      }
    }
    return new HeaderValue(type, parameters);
  }

  /**
   * Appends the content of a quoted string, and returns the index of its closing quote. A backslash
   * escapes only a quote or a backslash, because browsers do not escape those of a Windows path.
   */
  private static int unquote(String text, int start, int lastQuote, StringBuilder value) {
    int i = start;
    while (i < lastQuote && !isClosingQuote(text, i)) {
      if (i + 1 < lastQuote && (text.startsWith("\\\"", i) || text.startsWith("\\\\", i))) {
        i++;
      }
      value.append(text.charAt(i++));
    }
    return i;
  }

  private static boolean isClosingQuote(String text, int index) {
    return text.charAt(index) == '"' && text.startsWith(";", skipSpaces(text, index + 1));
  }

  private static int skipSpaces(String text, int start) {
    int i = start;
    while (i < text.length() && (text.charAt(i) == ' ' || text.charAt(i) == '\t')) {
      i++;
    }
    return i;
  }

  private static int indexOfAny(String text, String characters, int start) {
    int i = start;
    while (i < text.length() && characters.indexOf(text.charAt(i)) < 0) {
      i++;
    }
    return i;
  }

  @Nullable String parameter(String name) {
    return parameters.get(name);
  }

  boolean isJson() {
    return type.equals("application/json") || type.endsWith("+json");
  }
}
