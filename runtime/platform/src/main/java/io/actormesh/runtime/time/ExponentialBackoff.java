package io.actormesh.runtime.time;

import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * A delay that doubles up to a maximum. Callers count the failures and add their own jitter.
 *
 * @hidden
 */
@ApiStatus.Internal
public record ExponentialBackoff(Duration initial, Duration max) {

  private static final int MAX_DOUBLINGS = 30;

  /** Returns the delay after the given number of doublings. A negative number counts as 0. */
  public Duration after(int doublings) {
    int shift = Math.min(Math.max(doublings, 0), MAX_DOUBLINGS);
    return initial.toNanos() > max.toNanos() >> shift
        ? max
        : Duration.ofNanos(initial.toNanos() << shift);
  }
}
