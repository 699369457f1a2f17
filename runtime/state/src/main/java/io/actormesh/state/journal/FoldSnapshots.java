package io.actormesh.state.journal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StoredSnapshots.Candidate;
import io.actormesh.state.journal.SnapshotTable.Row;
import io.actormesh.state.row.Deletions;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.LazySql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.serialization.Serialization;
import scala.Option;

/**
 * The snapshots of entities that are pure functions. Their metadata states the version of the fold,
 * and the code that has computed or verified them. They are only a cache, because such an entity
 * deletes only the events before a deletion marker. Thread-safe; the methods with a connection
 * block.
 */
public final class FoldSnapshots {

  /** The start of the metadata in format 1, which the version of the fold follows. */
  private static final String MARK = "fold/1/";

  /** The start of format 2, which the version of the fold, a slash and the code follow. */
  private static final String MARK_WITH_CODE = "fold/2/";

  /**
   * The start of the metadata that a verification adds to the snapshot of an {@code
   * EventSourcedBehavior}. It is a string instead of bytes, so the behavior keeps its snapshot.
   */
  private static final String VERIFIED = "verified/1/";

  private static final int STRING_SERIALIZER = 20;

  private static final int MAX_CANDIDATES = 16;

  private static final String SELECT_EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND {deleted} = ?";

  /**
   * The snapshots of an {@code EventSourcedBehavior} stay, because they may replace deleted events.
   */
  private static final String DELETE_EARLIER =
      "DELETE FROM {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} < ? AND {metaSerId} = "
          + JournalRow.BYTE_ARRAY_SERIALIZER;

  private static final String SET_METADATA =
      "UPDATE {snapshot} SET {metaSerId} = ?, {metaSerManifest} = '', {metaPayload} = ?"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND {created} = ?";

  private final SnapshotTable table;
  private final LazySql setMetadata;
  private final SqlTemplate journal;
  private final LazySql selectEvent;
  private final LazySql deleteEarlier;
  private final Serialization serialization;
  private final IncompleteSnapshots warnings;

  public FoldSnapshots(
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
    this.setMetadata =
        new LazySql(new SqlTemplate(snapshotTables, List.of("snapshot")), SET_METADATA);
    this.serialization = serialization;
  }

  /** Adds the mark of a fold. The code is empty if the state continues an unverified snapshot. */
  static SnapshotMetadata mark(
      SnapshotMetadata metadata, EntityFunctions<?> functions, String code) {
    return new SnapshotMetadata(
        metadata.persistenceId(),
        metadata.sequenceNr(),
        metadata.timestamp(),
        Option.apply(markOf(functions, code).getBytes(US_ASCII)));
  }

  private static String markOf(EntityFunctions<?> functions, String code) {
    return code.isEmpty()
        ? MARK + functions.foldVersion()
        : MARK_WITH_CODE + functions.foldVersion() + "/" + code;
  }

  /** Returns the code that has computed or verified a snapshot, or an empty string. */
  static String codeOf(SnapshotMetadata snapshot) {
    Object metadata = snapshot.metadata().isEmpty() ? "" : snapshot.metadata().get();
    return codeOf(
        metadata instanceof byte[] bytes ? new String(bytes, US_ASCII) : metadata.toString());
  }

  private static String codeOf(String mark) {
    return mark.startsWith(MARK_WITH_CODE) || mark.startsWith(VERIFIED)
        ? mark.substring(mark.lastIndexOf('/') + 1)
        : "";
  }

  /** Adds the code to the metadata of a snapshot, unless that belongs to somebody else. */
  public int markVerified(Connection connection, Candidate snapshot, String code)
      throws SQLException {
    String id = snapshot.functions().idPrefix() + snapshot.key();
    Row row = table.latest(connection, id, snapshot.sequenceNumber(), Long.MAX_VALUE).orElse(null);
    if (row == null) {
      return 0;
    }
    boolean own = isMarked(row);
    if (!own && row.metadata() != null && snapshot.code().isEmpty()) {
      return 0;
    }
    return Jdbc.update(
        connection,
        setMetadata.on(connection),
        own ? JournalRow.BYTE_ARRAY_SERIALIZER : STRING_SERIALIZER,
        (own ? markOf(snapshot.functions(), code) : VERIFIED + code).getBytes(US_ASCII),
        id,
        snapshot.sequenceNumber(),
        snapshot.created());
  }

  private static boolean hasFoldOf(Value metadata, EntityFunctions<?> functions) {
    String mark = new String(metadata.bytes(), US_ASCII);
    return mark.equals(markOf(functions, codeOf(mark)));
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
  public Optional<SelectedSnapshot> readIfCurrent(Row row, EntityFunctions<?> functions) {
    Drift drift = new Drift();
    return read(row, functions, drift).filter(snapshot -> drift.missingFields().isEmpty());
  }

  private Optional<SelectedSnapshot> read(Row row, EntityFunctions<?> functions, Drift drift) {
    // The first version continues the event handler of an EventSourcedBehavior.
    boolean sameFold =
        isMarked(row)
            ? hasFoldOf(requireNonNull(row.metadata()), functions)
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
   *     {@code DatabaseBreaker} does not count this type as an outage.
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
