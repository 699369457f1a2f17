package io.actormesh.runtime.config;

import io.actormesh.router.keyed.HeldPartitions;
import java.time.Duration;
import java.util.Map;

/** Validates {@code actormesh.keyed}. */
final class KeyedKeys {

  private static final int MILLION = 1_000_000;

  private KeyedKeys() {}

  static void check(StrictConfig keyed) {
    Map.of(
            "partitions",
            HeldPartitions.MAX_PARTITIONS,
            "max-actors",
            100 * MILLION,
            "calls-per-key",
            MILLION)
        .forEach(
            (key, max) -> {
              int checked = keyed.integer(key, 1, max);
              assert checked > 0 : key;
            });
    Duration idle = keyed.duration("idle-after", Duration.ofMillis(100), Duration.ofDays(365));
    assert !idle.isZero();
  }
}
