package io.actormesh.runtime.config;

import io.actormesh.router.keyed.HeldPartitions;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of a keyed service.
 *
 * @param partitions the number of partitions, which must be the same on all nodes
 * @param idleAfter the idle time after which an entity is passivated
 * @param maxActors the maximum number of entities in memory; when it is reached, starting an entity
 *     passivates a least recently used idle entity
 * @param callsPerKey the maximum number of queued and running calls for one key, or 0 for {@code
 *     auto}
 * @hidden
 */
@ApiStatus.Internal
public record KeyedSettings(int partitions, Duration idleAfter, int maxActors, int callsPerKey) {

  /** The default number of calls that may wait for an entity, however slow it is. */
  public static final int STEADY_CALLS = 64;

  private static final int BURST_CALLS = 1024;
  private static final int MILLION = 1_000_000;

  /** Reads {@code actormesh.keyed}. */
  static KeyedSettings read(StrictConfig keyed) {
    return new KeyedSettings(
        keyed.integer("partitions", 1, HeldPartitions.MAX_PARTITIONS),
        keyed.duration("idle-after", Duration.ofMillis(100), Duration.ofDays(365)),
        keyed.integer("max-actors", 1, 100 * MILLION),
        keyed.integerOrAuto("calls-per-key", MILLION, 0));
  }

  /**
   * Returns the limit on the pending calls of one key.
   *
   * @param burst whether the calls are expected to finish in time
   */
  public int maxCalls(boolean burst) {
    return callsPerKey > 0 ? callsPerKey : burst ? BURST_CALLS : STEADY_CALLS;
  }
}
