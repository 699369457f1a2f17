package io.actormesh.runtime.entity.verify;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of a verification. Any host can continue after the last completed key, but only one
 * has the partial replay of the next entity.
 *
 * @param address the cluster address of that host
 * @param run the ID of the verification on that host
 * @param page the number of pages that the caller has received
 * @param after the last completed key, or an empty string
 */
public record VerificationCursor(String address, String run, long page, String after) {

  private static final Pattern FORMAT = Pattern.compile("(?s)(\\S+) (\\S+) (\\d{1,18}) (.*)");

  /** Parses the result of {@link #text}. An empty text is the start of a verification. */
  public static VerificationCursor parse(String text) {
    if (text.isEmpty()) {
      return new VerificationCursor("", "", 0, "");
    }
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "cursor: '" + text + "' (expected: the cursor of the previous response)");
    }
    return new VerificationCursor(
        parts.group(1), parts.group(2), Long.parseLong(parts.group(3)), parts.group(4));
  }

  String text() {
    return address + " " + run + " " + page + " " + after;
  }
}
