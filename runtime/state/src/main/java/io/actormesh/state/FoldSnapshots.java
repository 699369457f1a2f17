package io.actormesh.state;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import io.actormesh.runtime.codec.Drift;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.state.JournalRow.Value;
import io.actormesh.state.SnapshotTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.serialization.Serialization;
import scala.Option;

/**
 * The snapshots of entities that are pure functions. Their metadata states the version of the fold.
 * They are only a cache, because such an entity deletes only the events before a deletion marker.
 * Thread-safe; the methods with a connection block.
 */
final class FoldSnapshots {

  /** The start of the metadata in format 1, which the version of the fold follows. */
  private static final String MARK = "fold/1/";

  private static final int MAX_CANDIDATES = 16;

  private static final String SELECT_EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND {deleted} = ?";

  /**
   * The snapshots of an {@code EventSourcedBehavior} stay, because they may replace deleted events.
   */
  private static final String DELETE_EARLIER =
      "DELETE FROM {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} < ? AND {metaSerId} = "
          + JournalRow.BYTE_ARRAY_SERIALIZER;

  private final SnapshotTable table;
  private final SqlTemplate journal;
  private final LazySql selectEvent;
  private final LazySql deleteEarlier;
  private final Serialization serialization;
  private final IncompleteSnapshots warnings;

  FoldSnapshots(
      SnapshotTable table,
      Config snapshotTables,
      Config journalTables,
      Serialization serialization,
      IncompleteSnapshots warnings) {
    this.warnings = warnings;
    this.table = table;
    this.journal = new SqlTemplate(journalTables, List.of("event_journal"));
    this.selectEvent = new LazySql(journal, SELECT_EVENT);
    this.deleteEarlier =
        new LazySql(new SqlTemplate(snapshotTables, List.of("snapshot")), DELETE_EARLIER);
    this.serialization = serialization;
  }

  static SnapshotMetadata mark(SnapshotMetadata metadata, EntityFunctions<?> functions) {
    return new SnapshotMetadata(
        metadata.persistenceId(),
        metadata.sequenceNr(),
        metadata.timestamp(),
        Option.apply(markOf(functions)));
  }

  private static byte[] markOf(EntityFunctions<?> functions) {
    return (MARK + functions.foldVersion()).getBytes(US_ASCII);
  }

  static boolean isMarked(Row row) {
    Value metadata = row.metadata();
    return metadata != null
        && metadata.serializer() == JournalRow.BYTE_ARRAY_SERIALIZER
        && new String(metadata.bytes(), US_ASCII).startsWith("fold/");
  }

  int deleteEarlier(Connection connection, SnapshotMetadata saved) throws SQLException {
    return Jdbc.update(
        connection, deleteEarlier.on(connection), saved.persistenceId(), saved.sequenceNr());
  }

  /**
   * Returns the latest snapshot that an {@code EventSourcedBehavior} has saved, starting at a row.
   */
  Optional<Row> latestUnmarked(Connection connection, Row latest, long maxCreated)
      throws SQLException {
    Optional<Row> row = Optional.of(latest);
    while (row.isPresent() && isMarked(row.get())) {
      row =
          table.latest(
              connection, latest.persistenceId(), row.get().sequenceNumber() - 1, maxCreated);
    }
    return row;
  }

  /** Returns a snapshot if it has the version of the fold and all fields of the state. */
  Optional<SelectedSnapshot> readIfCurrent(Row row, EntityFunctions<?> functions) {
    Drift drift = new Drift();
    return read(row, functions, drift).filter(snapshot -> drift.missingFields().isEmpty());
  }

  private Optional<SelectedSnapshot> read(Row row, EntityFunctions<?> functions, Drift drift) {
    // The first version continues the event handler of an EventSourcedBehavior.
    boolean sameFold =
        isMarked(row)
            ? Arrays.equals(requireNonNull(row.metadata()).bytes(), markOf(functions))
            : functions.foldVersion() == 1;
    try {
      return sameFold
          ? Optional.of(row.read(serialization, drift))
              .filter(snapshot -> functions.stateType().isInstance(snapshot.snapshot()))
          : Optional.empty();
    } catch (Exception unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Returns the snapshot from which to recover if the latest one is not current, or empty to replay
   * all events.
   *
   * @throws IllegalArgumentException if the events that the recovery would need have been deleted.
   *     {@link DatabaseBreaker} does not count this type as an outage.
   */
  Optional<SelectedSnapshot> select(Connection connection, Row latest, EntityFunctions<?> functions)
      throws SQLException {
    String id = latest.persistenceId();
    Optional<SelectedSnapshot> earlier = Optional.empty();
    long before = latest.sequenceNumber();
    for (int i = 0; i < MAX_CANDIDATES && earlier.isEmpty(); i++) {
      Optional<Row> row = table.latest(connection, id, before - 1, Long.MAX_VALUE);
      if (row.isEmpty()) {
        break;
      }
      earlier = readIfCurrent(row.get(), functions);
      before = row.get().sequenceNumber();
    }
    long first = earlier.map(snapshot -> snapshot.metadata().sequenceNr()).orElse(0L) + 1;
    if (Jdbc.exists(connection, selectEvent.on(connection), id, first, false)
        || Deletions.follows(connection, journal.quotedFor(connection), id, first - 1)) {
      return earlier;
    }
    // As for any entity, a field that the events cannot supply starts from its default.
    Drift drift = new Drift();
    SelectedSnapshot incomplete =
        read(latest, functions, drift)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The snapshot of "
                            + id
                            + " does not fit "
                            + functions.stateType().getName()
                            + " with foldVersion "
                            + functions.foldVersion()
                            + ", and the events that it replaces have been deleted. Restore the former state type and foldVersion, or erase the entity"));
    warnings.warnOfDefaults(incomplete, drift.missingFields(), IncompleteSnapshots.EVENTS_DELETED);
    return Optional.of(incomplete);
  }
}
