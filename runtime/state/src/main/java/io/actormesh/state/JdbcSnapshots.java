package io.actormesh.state;

import com.typesafe.config.Config;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.state.journal.EventPages;
import io.actormesh.state.journal.FoldSnapshots;
import io.actormesh.state.journal.FoldVersions;
import io.actormesh.state.journal.IncompleteSnapshots;
import io.actormesh.state.journal.SnapshotObstacles;
import io.actormesh.state.journal.SnapshotTable;
import io.actormesh.state.journal.SnapshotTable.Row;
import io.actormesh.state.row.Deletions;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/** The {@link StoredSnapshots} in the JDBC plugin's tables. */
final class JdbcSnapshots implements StoredSnapshots {

  /** H2 reads an index in order only if the query sorts by all of its columns. */
  private static final String IDS =
      """
      SELECT {persistenceId} FROM {snapshot} WHERE {persistenceId} LIKE ? ESCAPE '!' AND {persistenceId} > ?
        ORDER BY {persistenceId}, {sequenceNumber} LIMIT 500\
      """;

  private static final String LATEST =
      "SELECT max({sequenceNumber}) FROM {snapshot} WHERE {persistenceId} = ?";

  /**
   * A snapshot of an {@code EventSourcedBehavior} is deleted only if it was compared. A later one
   * can stem from a node that still runs that behavior, and is about to delete events.
   */
  private static final String DISCARD =
      "DELETE FROM {snapshot} WHERE {persistenceId} = ? AND {sequenceNumber} >= ?"
          + (" AND ({sequenceNumber} = ? OR {metaSerId} = " + JournalRow.BYTE_ARRAY_SERIALIZER)
          + ")";

  final JdbcStateDatabase database;
  final Serialization serialization;
  final FoldSnapshots folds;

  private final FoldVersions versions;
  private final SnapshotObstacles obstacles;
  private final SqlTemplate names;
  private final SnapshotTable table;
  private final SqlTemplate eventNames;
  private final EventPages events;

  JdbcSnapshots(ActorSystem system, JdbcStateDatabase database, UnaryOperator<String> quote) {
    Config snapshots = system.settings().config().getConfig("jdbc-snapshot-store.tables");
    Config journal = system.settings().config().getConfig("jdbc-journal.tables");
    this.database = database;

    serialization = SerializationExtension.get(system);
    versions = FoldVersions.of(system);
    obstacles = SnapshotObstacles.of(system);
    names = new SqlTemplate(snapshots, List.of("snapshot"), quote);
    table = new SnapshotTable(snapshots, null);
    eventNames = new SqlTemplate(journal, List.of("event_journal"), quote);
    events = new EventPages(eventNames);
    folds =
        new FoldSnapshots(
            table,
            snapshots,
            journal,
            serialization,
            new IncompleteSnapshots(table, journal, serialization));
  }

  @Override
  public void listen(Listener listener) {
    versions.listen(listener);
  }

  @Override
  public List<String> persistenceIds(String prefix, String after) {
    String pattern = prefix.replaceAll("[!%_]", "!$0") + "%";
    List<String> ids =
        database.run(connection -> Jdbc.strings(connection, names.expand(IDS), pattern, after));
    return ids.stream().distinct().toList();
  }

  @Override
  public long latest(String id) {
    return database.run(
        connection ->
            Jdbc.query(connection, names.expand(LATEST), row -> row.getLong(1), id).get(0));
  }

  @Override
  public Comparison compare(EntityFunctions<?> functions, String key, Scope scope) {
    return new SnapshotComparison<>(this, functions, key, scope);
  }

  @Override
  public int discard(Verdict verdict) {
    return discard(verdict, true);
  }

  @Override
  public void discardOwn(Verdict verdict) {
    var unused = discard(verdict, false);
  }

  @Override
  public void markVerified(Candidate snapshot, String code) {
    var unused = database.run(connection -> folds.markVerified(connection, snapshot, code));
  }

  private int discard(Verdict verdict, boolean includesBehaviors) {
    String id = verdict.persistenceId();
    if (events(id, 1, 1, 1).isEmpty() && !deletionFollows(id, 0) && latest(id) > 0) {
      throw new IllegalStateException("The entity's first event has been deleted");
    }
    int deleted = 0;
    for (long number : verdict.wrong()) {
      deleted +=
          database.run(
              connection ->
                  Jdbc.update(
                      connection,
                      names.expand(DISCARD),
                      id,
                      number,
                      includesBehaviors ? number : 0));
    }
    return deleted;
  }

  @Override
  public List<NodeWarning> warnings() {
    return Stream.concat(
            obstacles.current().stream().map(JdbcSnapshots::toWarning),
            obstacles.modifications().stream().map(JdbcSnapshots::toWarning))
        .toList();
  }

  private static NodeWarning toWarning(SnapshotObstacles.Modification modification) {
    String summary =
        "An entity of "
            + modification.service()
            + " has served a state that differs from its events.";
    String details = " Key '" + modification.key() + "': " + modification.difference() + ".";
    return NodeWarning.of(
        NodeWarning.Kind.MODIFIED_STATE, modification.service(), summary, summary + details);
  }

  private static NodeWarning toWarning(SnapshotObstacles.Obstacle obstacle) {
    String summary = "Entities of " + obstacle.service() + " save no snapshots.";
    String details = " Key '" + obstacle.key() + "': " + obstacle.problem() + ".";
    String fix = " " + obstacle.fix() + ".";
    return NodeWarning.of(
        NodeWarning.Kind.UNSAVED_SNAPSHOTS,
        obstacle.service(),
        summary + fix,
        summary + details + fix);
  }

  Optional<Row> snapshotAfter(String id, long sequenceNumber) {
    return database.run(connection -> table.next(connection, id, sequenceNumber));
  }

  boolean deletionFollows(String id, long sequenceNumber) {
    return database.run(
        connection -> Deletions.follows(connection, eventNames, id, sequenceNumber));
  }

  List<JournalRow> events(String id, long from, long to, int maxRows) {
    return database.run(connection -> events.read(connection, id, from, to, maxRows));
  }
}
