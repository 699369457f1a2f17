package io.actormesh.runtime.link;

import java.time.Duration;

/**
 * The limits and timeouts of streams on a link.
 *
 * @param windowElements the maximum number of elements per stream that may be in flight to a local
 *     reader or buffered for it, and also the maximum outstanding demand on a local producer; from
 *     1 to 65,536; defaults to 256
 * @param windowBytes the maximum total size of the elements in the window; one element may exceed
 *     the remaining credit, in which case the next element waits; from 1 KiB to 1 GiB; defaults to
 *     256 KiB
 * @param subscribeTimeout the time after which a received stream without a subscriber is canceled
 *     with {@link StreamFault#UNREAD}; from 1 ms to one day; defaults to 10 s
 * @param maxStreams the maximum number of open streams per connection and direction, from 1 to
 *     1,048,575; defaults to 1024
 * @param autoMaxStreams whether {@code maxStreams} is derived from the value {@code auto}
 */
public record StreamLimits(
    int windowElements,
    int windowBytes,
    Duration subscribeTimeout,
    int maxStreams,
    boolean autoMaxStreams) {

  private static final int KIB = 1024;

  /** The default limits. */
  public static final StreamLimits DEFAULT =
      new StreamLimits(256, 256 * KIB, Duration.ofSeconds(10), 1024);

  public StreamLimits {
    check("windowElements", windowElements, 1, 65_536);
    check("windowBytes", windowBytes, KIB, 1024 * KIB * KIB);
    check("subscribeTimeout", subscribeTimeout.toMillis(), 1, Duration.ofDays(1).toMillis());
    check("maxStreams", maxStreams, 1, OutboundTable.MAX_CALLS - 1);
  }

  /** Creates limits with a configured {@code maxStreams}. */
  public StreamLimits(
      int windowElements, int windowBytes, Duration subscribeTimeout, int maxStreams) {
    this(windowElements, windowBytes, subscribeTimeout, maxStreams, false);
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + ": " + value + " (expected: " + min + " to " + max + ")");
    }
  }
}
