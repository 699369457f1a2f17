package io.actormesh.membership.consul;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * An exponential backoff measured in timer ticks. No ticks are skipped after a success, and each
 * consecutive failure increases the number of skipped ticks from n to 2n + 1. This class is
 * thread-safe.
 */
final class TurnBackoff {

  private final int maxSkips;

  @GuardedBy("this") private int skips;

  @GuardedBy("this") private int remainingSkips;

  /**
   * Creates a backoff.
   *
   * @param maxSkips the maximum number of ticks to skip between attempts
   */
  TurnBackoff(int maxSkips) {
    this.maxSkips = Math.max(0, maxSkips);
  }

  /** Consumes one tick and returns whether an attempt is allowed on that tick. */
  synchronized boolean tick() {
    if (remainingSkips == 0) {
      return true;
    }
    remainingSkips--;
    return false;
  }

  synchronized void record(boolean failed) {
    skips = failed ? Math.min(maxSkips, 2 * skips + 1) : 0;
    remainingSkips = skips;
  }
}
