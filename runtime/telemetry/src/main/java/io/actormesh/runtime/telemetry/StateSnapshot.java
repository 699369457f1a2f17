package io.actormesh.runtime.telemetry;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the metrics of a node's persistent actors and their database.
 *
 * @param services the counters of each service that has recovered an actor on this node
 * @param database the state of the database, or empty if the node does not use {@code
 *     actormesh.state}
 * @param overdueReminders the number of overdue reminders of each service whose reminders this node
 *     delivers
 */
public record StateSnapshot(
    List<PersistenceStats.Snapshot> services,
    Optional<Database> database,
    Map<String, Long> overdueReminders) {

  /** The snapshot of a node without persistent actors. */
  public static final StateSnapshot NONE = new StateSnapshot(List.of(), Optional.empty(), Map.of());

  /**
   * The state of the database.
   *
   * @param up whether the last health check of the database succeeded
   * @param connections the numbers of active connections, idle connections and waiting threads
   */
  public record Database(boolean up, Map<String, Integer> connections) {}
}
