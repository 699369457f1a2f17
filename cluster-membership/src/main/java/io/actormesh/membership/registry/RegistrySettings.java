package io.actormesh.membership.registry;

import java.time.Duration;

/**
 * The timeouts, intervals and limits of the registry.
 *
 * @param confirmTimeout how long a change waits for confirmation by the peers; 2 s by default
 * @param resendInterval the initial delay before an unconfirmed entry is resent, which doubles with
 *     each resend; 300 ms by default
 * @param nonMemberRetention how long the entry of a node that is not a member is kept, both locally
 *     and in Distributed Data; 60 s by default
 * @param maxEntryBytes the maximum encoded size of a node's entry, which must be below Artery's
 *     frame size; 192 KiB by default
 */
public record RegistrySettings(
    Duration confirmTimeout,
    Duration resendInterval,
    Duration nonMemberRetention,
    long maxEntryBytes) {

  /** The bytes reserved in each frame for addresses and the manifest. */
  public static final long ENVELOPE_BYTES = 4096;

  public RegistrySettings {
    requirePositive("confirm-timeout", confirmTimeout);
    requirePositive("resend-interval", resendInterval);
    requirePositive("stranger-patience", nonMemberRetention);
    if (maxEntryBytes < 1024) {
      throw new IllegalArgumentException(
          "max-entry-size: " + maxEntryBytes + " (expected: >= 1024 bytes)");
    }
  }

  private static void requirePositive(String key, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new IllegalArgumentException(key + ": " + value + " (expected: > 0)");
    }
  }
}
