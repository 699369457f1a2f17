package io.actormesh.runtime.replay;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a request that was refused because another request has used its step name or
 * idempotency key. It is stored in the error of the delivery, so its format must never change.
 *
 * @param delivery the ID of the delivery
 * @param step the identity of the step within the delivery
 * @param name the step's name, or null if the call has an idempotency key instead
 */
record ReuseMark(String delivery, String step, @Nullable String name) {
  private static final String PREFIX = " [reused/1 ";
  private static final Pattern TOKEN =
      Pattern.compile(Pattern.quote(PREFIX) + "[0-9a-f]{8} [0-9a-f]{8}]");

  /** The end of the refusal. An unversioned mark counts only together with this exact text. */
  private static final String REFUSAL =
      " was already used for a different message in this delivery. Use a different one for each call.";

  /** Returns the marks in an error, without the unversioned ones. */
  static Stream<String> tokensIn(String error) {
    return TOKEN.matcher(error).results().map(MatchResult::group);
  }

  /** Returns whether an error marks any request of this step. */
  boolean isIn(String error) {
    return !error.isEmpty() && (error.contains(start()) || error.contains(refusal()));
  }

  /** Returns whether an error marks the request of this step that has the given hash. */
  boolean isIn(String error, String content) {
    return error.contains(token(content)) || error.contains(unversionedToken(content));
  }

  private String start() {
    return PREFIX + hash(delivery, step) + " ";
  }

  /** Returns the mark of the request that has the given hash. */
  String token(String content) {
    return start() + hash(delivery, step, content) + "]";
  }

  /** Returns the reason for refusing a request of this step. */
  String refusal() {
    return (name == null ? "The idempotency key" : "The step '" + name + "'") + REFUSAL;
  }

  private String unversionedToken(String content) {
    return " [request " + hash(step, content) + "]";
  }

  private static String hash(String... parts) {
    return DerivedIds.of(parts).toString().substring(0, 8);
  }
}
