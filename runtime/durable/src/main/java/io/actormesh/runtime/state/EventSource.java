package io.actormesh.runtime.state;

import io.actormesh.router.keyed.HeldPartitions;

/**
 * A keyed service whose events are consumed.
 *
 * @param idPrefix the text that precedes the key in every persistence ID of the service, such as
 *     {@code cart|}; {@code PersistenceIds.sample} determines it
 * @param partitions the number of partitions of the service
 */
public record EventSource(String service, String idPrefix, int partitions) {

  /** Validates the components. */
  public EventSource {
    if (idPrefix.isEmpty()) {
      throw new IllegalArgumentException(
          "The persistence IDs of " + service + " have no prefix. Use PersistenceId.of(type, key)");
    }
    if (partitions < 1) {
      throw new IllegalArgumentException("partitions: " + partitions + " (expected: >= 1)");
    }
  }

  public int partitionOf(String key) {
    return HeldPartitions.partitionOf(key, partitions);
  }

  /** Returns the key in a persistence ID that starts with the prefix. */
  public String keyOf(String persistenceId) {
    return persistenceId.substring(idPrefix.length());
  }

  public String persistenceId(String key) {
    return idPrefix + key;
  }
}
