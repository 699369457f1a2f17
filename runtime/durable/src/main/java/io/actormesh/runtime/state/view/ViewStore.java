package io.actormesh.runtime.state.view;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The tables of views. All methods block, are thread-safe, and throw {@link
 * StoreUnavailableException} if the database fails.
 */
public interface ViewStore {

  /** The maximum size of an encoded row. */
  int MAX_ROW_BYTES = 256 * 1024;

  /**
   * The result of a read by keys.
   *
   * @param omitted the keys whose rows exist, but follow the row that reached the size limit
   */
  record Rows(List<ViewRow> rows, Set<String> omitted) {}

  /**
   * The entry of a view's version in the database.
   *
   * @param built whether the table has been marked as built
   */
  record Entry(boolean built) {}

  /** Returns the table from which the erasure of a key deletes the key's row. */
  static DerivedTable derivedTable(ViewTable table) {
    return new DerivedTable(table.name(), "mesh_key");
  }

  /**
   * Creates the entry and, if the settings allow it, the table of a view, unless they exist.
   *
   * @throws IllegalArgumentException if the table is missing or unusable, or the entry has another
   *     definition; the message includes the fix
   */
  void create(ViewTable table);

  /**
   * Returns the entry of a view, or empty if it has not been created or has been removed.
   *
   * @throws IllegalArgumentException if the entry has another definition
   */
  Optional<Entry> find(ViewTable table);

  /**
   * Returns a value, as of the node's last check of the database, that changes with the entries of
   * views and with their consumers, or empty if it is unknown. Does not block.
   */
  Optional<String> version();

  /** Marks a table as built, and returns whether it had not been marked before. */
  boolean markBuilt(ViewTable table);

  /** Returns the stored rows of the given keys, including the rows that a fold has deleted. */
  Rows read(ViewTable table, List<String> keys, long maxBytes);

  /** The relation between a row and the delivered events up to its sequence number. */
  enum Overlap {
    /** The row contains the events, because an earlier delivery has applied them. */
    APPLIED,

    /**
     * The events are still pending, and a snapshot covers them. The row either started from a
     * snapshot or contains lost events. Starting from the latest snapshot is correct in both cases.
     */
    COVERED_BY_SNAPSHOT
  }

  /**
   * Determines why a row has reached the sequence number of a delivered event.
   *
   * @throws IllegalStateException if the row contains events that the journal has lost; the message
   *     includes the fix
   */
  Overlap checkOverlap(ViewTable table, RegisteredConsumer consumer, ViewRow row);

  /**
   * Returns the rows that a scan selects, without the rows that a fold has deleted. They end with
   * the row that reaches {@code maxBytes}.
   */
  List<ViewRow> scan(ViewTable table, RowQuery query, long maxBytes);

  /** Returns the number of rows that a scan selects, regardless of its position and limit. */
  long count(ViewTable table, RowQuery query);

  /**
   * Converts the first values of a scan's first sort column in order, each with a row that has it.
   */
  List<Object> distinct(
      ViewTable table, RowQuery query, BiFunction<Object, ViewRow, Object> convert);

  /**
   * Writes rows in the caller's transaction.
   *
   * @throws SQLException if the database fails, or a row no longer has the expected sequence number
   */
  void write(Connection transaction, ViewTable table, List<RowChange> changes) throws SQLException;

  /** Returns the highest sequence number of an entity in the journal, or 0 if it has no events. */
  long lastSequenceNumber(String persistenceId);

  /** The state of an entity after the event with the given sequence number. */
  record Snapshot(long sequenceNumber, Object state) {}

  /**
   * Returns the snapshot that replaces an entity's events up to a sequence number. The result is
   * empty if there is none but the first event still exists, because an operator has skipped it.
   *
   * @throws IllegalStateException if the events were deleted without a snapshot
   */
  Optional<Snapshot> snapshotFor(String persistenceId, long upTo);
}
