package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Strictly decodes paths and query strings. Invalid UTF-8, control characters and path traversal
 * are rejected.
 */
public final class PathText {

  // A decoder substitutes this character for bytes that are not valid UTF-8.
  private static final char REPLACEMENT = '\uFFFD';

  private PathText() {}

  /**
   * Returns the decoded segments of a path. A trailing or repeated slash produces an empty segment.
   * A percent-encoded slash is part of its segment.
   */
  public static List<String> segments(String path) {
    List<String> segments = new ArrayList<>();
    if (path.length() <= 1) {
      return segments;
    }
    for (String raw : path.substring(1).split("/", -1)) {
      String segment = raw.indexOf('%') < 0 ? raw : decode(raw, false, "path");
      if (segment.equals(".") || segment.equals("..")) {
        throw invalid(
            "The path must not contain a '"
                + segment
                + "' segment. Normalize the path before sending the request.");
      }
      segments.add(validate(segment, "path"));
    }
    return segments;
  }

  /** Returns a mutable map of the query parameters and their values, in order of appearance. */
  public static Map<String, List<String>> query(String rawQuery) {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    for (String pair : rawQuery.split("&", -1)) {
      if (!pair.isEmpty()) {
        int equals = pair.indexOf('=');
        String name = decode(equals < 0 ? pair : pair.substring(0, equals), true, "query");
        String value = equals < 0 ? "" : decode(pair.substring(equals + 1), true, "query");
        parameters
            .computeIfAbsent(validate(name, "query"), key -> new ArrayList<>())
            .add(validate(value, "query"));
      }
    }
    return parameters;
  }

  private static String decode(String raw, boolean plusIsSpace, String uriPart) {
    if (isPlain(raw)) {
      return plusIsSpace ? raw.replace('+', ' ') : raw;
    }
    // The result is never longer than the input, so both can use the same array.
    byte[] bytes = raw.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    for (int i = 0; i < bytes.length; i++) {
      byte next = bytes[i];
      if (next == '%') {
        next = octet(bytes, i, uriPart);
        i += 2;
      } else if (next == '+' && plusIsSpace) {
        next = ' ';
      }
      bytes[length++] = next;
    }
    // The validation rejects the character that replaces invalid UTF-8.
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
  }

  /**
   * Returns whether the text is ASCII without percent-encoding, and therefore needs no UTF-8
   * decoding.
   */
  private static boolean isPlain(String raw) {
    for (int i = 0; i < raw.length(); i++) {
      char c = raw.charAt(i);
      if (c == '%' || c >= 0x80) {
        return false;
      }
    }
    return true;
  }

  private static byte octet(byte[] raw, int index, String uriPart) {
    int high = index + 2 < raw.length ? Character.digit(raw[index + 1], 16) : -1;
    int low = index + 2 < raw.length ? Character.digit(raw[index + 2], 16) : -1;
    if (high < 0 || low < 0) {
      throw invalid(
          "Invalid percent-encoding in the "
              + uriPart
              + ": '%' must be followed by two hexadecimal digits.");
    }
    return (byte) (high << 4 | low);
  }

  private static String validate(String text, String uriPart) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == REPLACEMENT) {
        throw notUtf8(uriPart);
      }
      if (Character.isISOControl(c)) {
        throw invalid(
            "The "
                + uriPart
                + " must not contain control characters. Send such text in the request body.");
      }
    }
    return text;
  }

  private static InvalidRequestException notUtf8(String uriPart) {
    return invalid(
        "The "
            + uriPart
            + " is not valid UTF-8, or contains the replacement character U+FFFD. Percent-encode the UTF-8 bytes of the original text.");
  }

  private static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
