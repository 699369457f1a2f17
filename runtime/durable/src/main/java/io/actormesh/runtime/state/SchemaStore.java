package io.actormesh.runtime.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The schemas with which the releases of a service have stored data. All methods block, and throw
 * {@link IllegalStateException} if the database fails. Implementations are thread-safe.
 */
public interface SchemaStore {
  /** Returns the lines of a service's schema, or empty if no release with this ID has started. */
  Optional<List<String>> find(String service, String id);

  /** Returns the lines of all schemas of a service, by ID. */
  Map<String, List<String>> all(String service);

  /** Inserts or replaces a schema. Several nodes may do so concurrently. */
  void put(String service, String id, List<String> lines);

  /**
   * Returns whether a service has a reminder whose message is stored as {@code service/operation}.
   */
  boolean hasReminder(String service, String messageType);
}
