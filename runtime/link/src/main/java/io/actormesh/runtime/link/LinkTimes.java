package io.actormesh.runtime.link;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The timeouts and intervals of links. All durations must be positive and at most one day.
 *
 * @param connectTimeout the timeout for connecting and completing the handshake; calls that have
 *     another endpoint wait for at most 1 s; defaults to 5 s
 * @param pingInterval the idle time after which a PING is sent; defaults to 250 ms
 * @param silentAfter the time without data from the peer after which the link stops accepting new
 *     calls; longer than {@code pingInterval}; defaults to 500 ms
 * @param stalledAfter the time without data from the peer after which no call is written, and the
 *     in-flight calls that can run elsewhere are failed over; at least {@code silentAfter};
 *     defaults to 1 s
 * @param deadAfter the time without data from the peer after which in-flight calls fail and the
 *     link reconnects, even if the cluster still reaches the peer; at least {@code stalledAfter};
 *     defaults to 10 s
 * @param callerDeadAfter the time without data from a caller after which the serving node closes
 *     the connection and cancels the caller's queued calls; defaults to 10 s
 * @param backoff the initial reconnect backoff, which doubles with each failure; the actual delay
 *     is uniformly distributed between zero and the backoff; defaults to 50 ms
 * @param maxBackoff the maximum reconnect backoff; defaults to 1 s
 */
public record LinkTimes(
    Duration connectTimeout,
    Duration pingInterval,
    Duration silentAfter,
    Duration stalledAfter,
    Duration deadAfter,
    Duration callerDeadAfter,
    Duration backoff,
    Duration maxBackoff) {

  private static final Duration DAY = Duration.ofDays(1);

  /** The default timeouts and intervals. */
  public static final LinkTimes DEFAULT =
      new LinkTimes(
          Duration.ofSeconds(5),
          Duration.ofMillis(250),
          Duration.ofMillis(500),
          Duration.ofSeconds(1),
          Duration.ofSeconds(10),
          Duration.ofSeconds(10),
          Duration.ofMillis(50),
          Duration.ofSeconds(1));

  public LinkTimes {
    check("connectTimeout", connectTimeout, Duration.ofMillis(1));
    check("pingInterval", pingInterval, Duration.ofMillis(1));
    check("silentAfter", silentAfter, pingInterval.plusMillis(1));
    check("stalledAfter", stalledAfter, silentAfter);
    check("deadAfter", deadAfter, stalledAfter);
    check("callerDeadAfter", callerDeadAfter, pingInterval.multipliedBy(2));
    check("backoff", backoff, Duration.ofMillis(1));
    check("maxBackoff", maxBackoff, backoff);
  }

  /**
   * Returns a copy with the given {@code silentAfter}. Later timeouts are raised to it if
   * necessary.
   */
  public LinkTimes withSilence(Duration silent) {
    return withSilence(
        silent,
        Collections.max(List.of(silent, stalledAfter)),
        Collections.max(List.of(silent, deadAfter)));
  }

  /** Returns a copy in which all in-flight calls wait for a silent peer until {@code dead}. */
  public LinkTimes withSilence(Duration silent, Duration dead) {
    return withSilence(silent, dead, dead);
  }

  LinkTimes withSilence(Duration silent, Duration stalled, Duration dead) {
    return new LinkTimes(
        connectTimeout, pingInterval, silent, stalled, dead, callerDeadAfter, backoff, maxBackoff);
  }

  /** Returns a copy whose connections outlast twice the pause that the cluster accepts. */
  public LinkTimes tolerating(Duration acceptablePause) {
    Duration wait = Collections.min(List.of(acceptablePause.multipliedBy(2), DAY));
    return new LinkTimes(
        connectTimeout,
        pingInterval,
        silentAfter,
        stalledAfter,
        Collections.max(List.of(wait, deadAfter)),
        Collections.max(List.of(wait, callerDeadAfter)),
        backoff,
        maxBackoff);
  }

  /** Returns a copy with the given connect timeout. */
  public LinkTimes withConnectTimeout(Duration timeout) {
    return new LinkTimes(
        timeout,
        pingInterval,
        silentAfter,
        stalledAfter,
        deadAfter,
        callerDeadAfter,
        backoff,
        maxBackoff);
  }

  private static void check(String name, Duration value, Duration min) {
    if (value.compareTo(min) < 0 || value.compareTo(DAY) > 0) {
      throw new IllegalArgumentException(
          name + ": " + value + " (expected: " + min + " to " + DAY + ")");
    }
  }
}
