package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.state.journal.SnapshotTable.Row;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.LazySql;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.serialization.Serialization;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a recovery starts if the latest snapshot lacks a field of the current state. The
 * events may determine that field, so the snapshot is skipped if they can be replayed instead.
 * Thread-safe.
 */
public final class IncompleteSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(IncompleteSnapshots.class);

  /** Bounds the additional time of a recovery, because a deployment recovers all entities. */
  static final int MAX_REPLAYED_EVENTS = 10_000;

  static final String EVENTS_DELETED = "events that it replaces have been deleted";

  private static final int MAX_EARLIER_SNAPSHOTS = 16;
  private static final int EVENTS_PER_QUERY = 250;

  private static final String SELECT_EVENTS =
      "SELECT {eventSerId}, {eventSerManifest}, {eventPayload} FROM {event_journal}"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} BETWEEN ? AND ? AND {deleted} = ?";

  private final SnapshotTable snapshots;
  private final LazySql selectEvents;
  private final Serialization serialization;
  private final Set<Object> reported = ConcurrentHashMap.newKeySet();

  public IncompleteSnapshots(
      SnapshotTable snapshots, Config journalTables, Serialization serialization) {
    this.snapshots = snapshots;
    this.selectEvents =
        new LazySql(new SqlTemplate(journalTables, List.of("event_journal")), SELECT_EVENTS);
    this.serialization = serialization;
  }

  /**
   * Returns the snapshot from which to recover: an earlier one that is complete, none, or the
   * latest one. This method blocks.
   *
   * @param missing the fields that the latest snapshot lacks
   */
  Optional<SelectedSnapshot> select(
      Connection connection, SelectedSnapshot latest, List<String> missing) throws SQLException {
    String id = latest.metadata().persistenceId();
    long end = latest.metadata().sequenceNr();
    Optional<SelectedSnapshot> earlier = earlierComplete(connection, id, end);
    long start = earlier.map(snapshot -> snapshot.metadata().sequenceNr()).orElse(0L);
    Optional<String> obstacle = findObstacle(connection, id, start, end);
    if (obstacle.isEmpty()) {
      if (reported.add(missing)) {
        LOG.info(
            "Recovering {} from its events, because its latest snapshot lacks {}. Further"
                + " occurrences are not logged.",
            id,
            missing);
      }
      return earlier;
    }
    warnOfDefaults(latest, missing, obstacle.get());
    return Optional.of(latest);
  }

  /**
   * Returns an earlier snapshot, or none, in place of one that has a field which this release would
   * drop. This method blocks.
   *
   * @param loss the description of that field
   * @throws IllegalArgumentException if the events cannot be replayed. {@code DatabaseBreaker} does
   *     not count this type as an outage.
   */
  Optional<SelectedSnapshot> replace(Connection connection, Row latest, String loss)
      throws SQLException {
    String id = latest.persistenceId();
    Optional<SelectedSnapshot> earlier = earlierComplete(connection, id, latest.sequenceNumber());
    long start = earlier.map(snapshot -> snapshot.metadata().sequenceNr()).orElse(0L);
    Optional<String> obstacle = findObstacle(connection, id, start, latest.sequenceNumber());
    if (obstacle.isPresent()) {
      throw new IllegalArgumentException(
          "The snapshot of "
              + id
              + " cannot be skipped, because "
              + obstacle.get()
              + ", and cannot be read: "
              + loss);
    }
    return earlier;
  }

  /** Reports that a recovery uses a snapshot that lacks fields. */
  void warnOfDefaults(SelectedSnapshot snapshot, List<String> missing, String obstacle) {
    if (reported.add(List.of(missing, obstacle))) {
      LOG.warn(
          "The latest snapshot of {} lacks {}, and {}. These fields therefore start from their"
              + " defaults at event {}. If they must reflect earlier events, correct them with a"
              + " new event. Further occurrences are not logged.",
          snapshot.metadata().persistenceId(),
          missing,
          obstacle,
          snapshot.metadata().sequenceNr());
    }
  }

  private Optional<SelectedSnapshot> earlierComplete(Connection connection, String id, long end)
      throws SQLException {
    long before = end;
    for (int i = 0; i < MAX_EARLIER_SNAPSHOTS && end - before < MAX_REPLAYED_EVENTS; i++) {
      Optional<Row> row = snapshots.latest(connection, id, before - 1, Long.MAX_VALUE);
      if (row.isEmpty()) {
        break;
      }
      Optional<SelectedSnapshot> complete =
          row.filter(found -> !FoldSnapshots.isMarked(found)).flatMap(this::readIfComplete);
      if (complete.isPresent()) {
        return complete;
      }
      before = row.get().sequenceNumber();
    }
    return Optional.empty();
  }

  private Optional<SelectedSnapshot> readIfComplete(Row row) {
    Drift drift = new Drift();
    try {
      return Optional.of(row.read(serialization, drift))
          .filter(snapshot -> drift.missingFields().isEmpty());
    } catch (Exception unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the reason why the events after {@code start} cannot be replayed, if any. */
  private Optional<String> findObstacle(Connection connection, String id, long start, long end)
      throws SQLException {
    if (end - start > MAX_REPLAYED_EVENTS) {
      return Optional.of("it replaces more than " + MAX_REPLAYED_EVENTS + " events");
    }
    long pageSize = 1;
    for (long from = start + 1; from <= end; ) {
      long to = Math.min(end, from + pageSize - 1);
      List<Value> events =
          Jdbc.query(
              connection,
              selectEvents.on(connection),
              row -> Value.from(row, 1),
              id,
              from,
              to,
              false);
      if (events.size() <= to - from) {
        return Optional.of(EVENTS_DELETED);
      }
      try {
        events.forEach(event -> event.read(serialization));
      } catch (Exception unreadable) {
        // An application may drop the type of an old event once snapshots cover it.
        return Optional.of("events that it replaces can no longer be read");
      }
      // Not every database can limit a query in bytes, so the previous page predicts the size.
      long largest = events.stream().mapToLong(event -> event.bytes().length + 1).max().orElse(1);
      pageSize =
          Math.max(
              1,
              Math.min(
                  Math.min(EVENTS_PER_QUERY, 4 * pageSize), PacedReplays.PAGE_BYTES / largest));
      from = to + 1;
    }
    return Optional.empty();
  }
}
