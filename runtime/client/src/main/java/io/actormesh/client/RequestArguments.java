package io.actormesh.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.net.URLEncoder;
import java.time.Duration;

/** Validates and encodes the arguments that become a part of a request. */
final class RequestArguments {

  static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);
  private static final Duration MAX_DEADLINE = Duration.ofDays(1);

  private RequestArguments() {}

  static Duration deadline(Duration deadline) {
    if (deadline.compareTo(Duration.ofMillis(1)) < 0 || deadline.compareTo(MAX_DEADLINE) > 0) {
      throw new IllegalArgumentException("deadline: " + deadline + " (expected: 1 ms to 1 day)");
    }
    return deadline;
  }

  /** Returns a value as a path segment, which is also valid as a query parameter. */
  static String segment(String name, String value) {
    // Proxies resolve dot segments, which would select another route.
    if (requireNonNull(value, name).matches("\\.{0,2}") || !UTF_8.newEncoder().canEncode(value)) {
      throw new IllegalArgumentException(
          name + ": '" + value + "' (expected: non-empty Unicode text other than . and ..)");
    }
    return URLEncoder.encode(value, UTF_8).replace("+", "%20");
  }
}
