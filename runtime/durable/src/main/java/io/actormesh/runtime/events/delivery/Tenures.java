package io.actormesh.runtime.events.delivery;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntToLongFunction;

/**
 * The tenures of one delivery engine. A <em>tenure</em> is a period in which the engine knows of
 * every attempt in a partition: no other node starts one, and the outcome of each is stored before
 * the next attempt for its key starts. If an event was decided in the current tenure, its recorded
 * failures are therefore all of its earlier attempts. A pause of the consumer ends no tenure.
 * Thread-safe.
 */
final class Tenures {
  private final long seed;
  private final IntToLongFunction epoch;
  private final AtomicLongArray droppedOutcomes;

  /**
   * Creates the first tenures.
   *
   * @param seed a random number that distinguishes this engine from all others
   * @param epoch see {@link LocalSource#epoch}
   */
  Tenures(long seed, int partitions, IntToLongFunction epoch) {
    this.seed = seed;
    this.epoch = epoch;
    this.droppedOutcomes = new AtomicLongArray(partitions);
  }

  /** Returns the token of the current tenure. Both counters only grow, so no token recurs. */
  long current(int partition) {
    return seed + epoch.applyAsLong(partition) + droppedOutcomes.get(partition);
  }

  /** Ends a tenure, because the outcome of an attempt will not be stored. */
  void onOutcomeDropped(int partition) {
    droppedOutcomes.incrementAndGet(partition);
  }
}
