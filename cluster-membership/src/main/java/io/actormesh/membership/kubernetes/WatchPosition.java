package io.actormesh.membership.kubernetes;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a watch that replays as much of the API server's history as possible.
 *
 * <p>That history is one ring buffer for all pods of the cluster. Once it is full, each change of
 * any pod expires the oldest version, so the version that an error names may expire before the next
 * request arrives.
 *
 * @param version the resource version, or an empty string for the present
 * @param expirations the number of consecutive watches that have expired
 * @param oldest the oldest available version according to the last of those watches
 */
record WatchPosition(String version, int expirations, long oldest) {

  /** A version that is too old, so that the API server's error names the oldest available one. */
  static final WatchPosition BEGINNING = at("1");

  /** The number of consecutive expirations after which a watch starts at the present. */
  private static final int MAX_EXPIRATIONS = 6;

  private static final Pattern OLDEST_VERSION =
      Pattern.compile("too old resource version: \\d+ \\((\\d{1,18})\\)");

  static WatchPosition at(String version) {
    return new WatchPosition(version, 0, 0);
  }

  boolean isPresent() {
    return version.isEmpty();
  }

  /**
   * Returns the position for the retry of an expired watch. The first retry skips nothing, because
   * the oldest event of a quiet cluster may be the one that matters. Later retries add a margin,
   * which is a growing multiple of the versions that expired between the last two attempts.
   *
   * @param message the message of the API server's error
   */
  WatchPosition afterExpiration(String message) {
    Matcher hint = OLDEST_VERSION.matcher(message);
    if (!hint.find() || expirations + 1 >= MAX_EXPIRATIONS) {
      return at("");
    }
    long available = Long.parseLong(hint.group(1));
    long margin = expirations == 0 ? 0 : Math.max(1, available - oldest) << expirations;
    return new WatchPosition(Long.toString(available + margin), expirations + 1, available);
  }
}
