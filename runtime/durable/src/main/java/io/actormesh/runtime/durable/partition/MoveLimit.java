package io.actormesh.runtime.durable.partition;

import java.time.Duration;

/**
 * The limit on concurrent partition moves of a keyed service. The shard coordinator records moves
 * one at a time, so each additional concurrent move increases the delay for calls to all moving
 * partitions.
 *
 * @param partitions the total number of partitions of the service
 * @param drainTimeout the maximum time that a node may take to drain
 */
record MoveLimit(int partitions, Duration drainTimeout) {

  /**
   * The number of batches (steps) into which the partitions are divided for moving. The number is
   * fixed, so that the duration of a drain does not depend on the partition count.
   */
  private static final int STEPS = 64;

  /**
   * The number of times that the limit on concurrent moves doubles during the second half of the
   * drain timeout. By the end of the timeout, all partitions may move concurrently.
   */
  private static final int DOUBLINGS = 7;

  /** Returns the normal number of concurrent moves: 1/64 of the partitions, at least 1. */
  int normalLimit() {
    return Math.max(1, partitions / STEPS);
  }

  /**
   * Returns the time budget for each remaining batch of moves, such that all {@code waiting}
   * partitions are moved within the first half of the drain timeout.
   */
  Duration timePerStep(Duration elapsed, int waiting) {
    int steps = Math.max(1, (waiting + normalLimit() - 1) / normalLimit());
    return drainTimeout.dividedBy(2).minus(elapsed).dividedBy(steps);
  }

  /**
   * Returns the maximum number of concurrent moves after a node has been draining for the given
   * time. The limit grows so that all partitions move before the drain times out.
   */
  int limitAfter(Duration elapsed) {
    long halfTimeoutMillis = Math.max(1, drainTimeout.toMillis() / 2);
    long overrunMillis =
        Math.min(halfTimeoutMillis, Math.max(0, elapsed.toMillis() - halfTimeoutMillis));
    return Math.min(partitions, normalLimit() << (DOUBLINGS * overrunMillis / halfTimeoutMillis));
  }
}
