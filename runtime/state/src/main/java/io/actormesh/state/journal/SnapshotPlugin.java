package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StoringService;
import io.actormesh.state.sql.BatchedLookup;
import io.actormesh.state.sql.DatabaseBreaker;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.RowRange;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.jdbc.snapshot.JdbcSnapshotStore;
import org.apache.pekko.persistence.jdbc.snapshot.dao.DefaultSnapshotDao;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.ExecutionContextExecutor;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;
import slick.jdbc.PostgresProfile;

/**
 * The JDBC plugin's snapshot store, protected by a {@link DatabaseBreaker}. Pekko's built-in
 * circuit breaker would treat a snapshot that cannot be deserialized as a database outage.
 *
 * <p>It reads the rows itself, so that it can recognize {@link IncompleteSnapshots}. On PostgreSQL,
 * actors that recover at the same time load their snapshots with one query.
 */
public final class SnapshotPlugin extends JdbcSnapshotStore {

  private final DatabaseBreaker breaker = new DatabaseBreaker(context().system().scheduler());
  private final Serialization serialization = SerializationExtension.get(context().system());

  private final PooledStatements statements = new PooledStatements(db());
  private final ExecutionContextExecutor conversions = PluginDispatcher.conversions(context());
  private final SnapshotTable table;
  private final IncompleteSnapshots incomplete;
  private final FoldVersions functions = FoldVersions.of(context().system());
  private final JournalProbes probes = JournalProbes.of(context().system());
  private final FoldSnapshots folds;
  private final boolean customDao;

  /** The batched lookup of latest snapshots, or null if the database is not PostgreSQL. */
  private final @Nullable BatchedLookup<String, SnapshotTable.Latest> latest;

  /**
   * Creates the snapshot store. Pekko calls this constructor with the plugin's configuration
   * section.
   */
  public SnapshotPlugin(Config section) {
    super(section);
    Config journalTables = context().system().settings().config().getConfig("jdbc-journal.tables");
    table =
        new SnapshotTable(
            section.getConfig("tables"), probes.includes(self()) ? journalTables : null);
    incomplete = new IncompleteSnapshots(table, journalTables, serialization);
    folds =
        new FoldSnapshots(
            table, section.getConfig("tables"), journalTables, serialization, incomplete);
    customDao = !section.getString("dao").equals(DefaultSnapshotDao.class.getName());
    latest =
        slickDb().profile() instanceof PostgresProfile
            ? new BatchedLookup<>(statements, table::latest)
            : null;
    if (!customDao) {
      PluginDispatcher.runOnCallers(context());
    }
  }

  @Override
  public Future<Option<SelectedSnapshot>> loadAsync(String id, SnapshotSelectionCriteria criteria) {
    ActorRef actor = context().sender();
    EntityFunctions<?> entity = customDao ? null : functions.find(actor.path(), id);
    Future<Option<SelectedSnapshot>> loaded = breaker.run(() -> load(actor, id, entity, criteria));
    // A verification can take longer than the breaker allows a statement.
    return entity == null
        ? loaded
        : loaded.flatMap(found -> verify(actor, id, entity, found), ec());
  }

  private Future<Option<SelectedSnapshot>> verify(
      ActorRef actor, String id, EntityFunctions<?> entity, Option<SelectedSnapshot> found) {
    return PooledStatements.asScala(
        functions
            .verify(actor, entity, id, OptionConverters.toJava(found))
            .thenApply(OptionConverters::toScala)
            .toCompletableFuture());
  }

  private Future<Option<SelectedSnapshot>> load(
      ActorRef actor,
      String id,
      @Nullable EntityFunctions<?> entity,
      SnapshotSelectionCriteria criteria) {
    if (customDao) {
      return super.loadAsync(id, criteria);
    }
    CompletableFuture<Optional<SnapshotTable.Row>> row =
        latest != null && criteria.equals(SnapshotSelectionCriteria.latest())
            ? readLatest(latest, actor, id)
            : statements.run(
                connection ->
                    table.latest(
                        connection, id, criteria.maxSequenceNr(), criteria.maxTimestamp()));
    return PooledStatements.asScala(row)
        .flatMap(
            found ->
                found.isEmpty()
                    ? Future.successful(Optional.<SelectedSnapshot>empty())
                    : convert(
                        () -> PooledStatements.asScala(select(entity, found.get(), criteria))),
            ec())
        .map(OptionConverters::toScala, ec());
  }

  private CompletableFuture<Optional<SnapshotTable.Row>> readLatest(
      BatchedLookup<String, SnapshotTable.Latest> lookup, ActorRef actor, String id) {
    JournalProbes.Probe probe = probes.begin(id, actor);
    return lookup
        .get(id, id)
        .thenApply(
            found -> {
              probe.complete(found.highest());
              return found.snapshot();
            });
  }

  private CompletableFuture<Optional<SelectedSnapshot>> select(
      @Nullable EntityFunctions<?> entity,
      SnapshotTable.Row row,
      SnapshotSelectionCriteria criteria) {
    if (entity != null) {
      Optional<SelectedSnapshot> current = folds.readIfCurrent(row, entity);
      return current.isPresent()
          ? CompletableFuture.completedFuture(current)
          : statements.run(connection -> folds.select(connection, row, entity));
    }
    // An EventSourcedBehavior that replaces functions need not know the type of their state.
    return FoldSnapshots.isMarked(row)
        ? statements
            .run(connection -> folds.latestUnmarked(connection, row, criteria.maxTimestamp()))
            .thenComposeAsync(this::read, conversions)
        : read(Optional.of(row));
  }

  private CompletableFuture<Optional<SelectedSnapshot>> read(Optional<SnapshotTable.Row> row) {
    Drift drift = new Drift();
    Optional<SelectedSnapshot> snapshot;
    try {
      snapshot = row.map(found -> found.read(serialization, drift));
    } catch (Exception unreadable) {
      String loss = drift.findLoss().orElse(null);
      if (loss == null) {
        throw unreadable;
      }
      return statements.run(connection -> incomplete.replace(connection, row.orElseThrow(), loss));
    }
    List<String> missing = drift.missingFields();
    return missing.isEmpty()
        ? CompletableFuture.completedFuture(snapshot)
        : statements.run(
            connection -> incomplete.select(connection, snapshot.orElseThrow(), missing));
  }

  @Override
  public Future<BoxedUnit> deleteAsync(String id, SnapshotSelectionCriteria criteria) {
    boolean byNumber =
        criteria.maxTimestamp() == Long.MAX_VALUE && criteria.maxSequenceNr() < Long.MAX_VALUE;
    return customDao || !byNumber || criteria.maxSequenceNr() <= RowRange.STEP
        ? super.deleteAsync(id, criteria)
        : deleteInSteps(id, 0, criteria.maxSequenceNr());
  }

  /** Stops at a snapshot below {@code done}, which belongs to a key that was erased and reused. */
  private Future<BoxedUnit> deleteInSteps(String id, long done, long upTo) {
    return PooledStatements.<Long>asScala(
            statements.run(connection -> table.lowest(connection, id)))
        .flatMap(
            lowest -> {
              long last = Math.min(upTo, lowest + RowRange.STEP - 1);
              return done > 0 && lowest <= done
                  ? Future.successful(BoxedUnit.UNIT)
                  : super.deleteAsync(id, SnapshotSelectionCriteria.create(last, Long.MAX_VALUE))
                      .flatMap(
                          deleted ->
                              last == upTo
                                  ? Future.successful(deleted)
                                  : deleteInSteps(id, last, upTo),
                          ec());
            },
            ec());
  }

  @Override
  public Future<BoxedUnit> saveAsync(SnapshotMetadata metadata, Object snapshot) {
    ActorRef sender = context().sender();
    ActorPath actor = sender.path();
    EntityFunctions<?> entity = functions.find(actor, metadata.persistenceId());
    CompletionStage<String> code =
        entity == null ? CompletableFuture.completedStage("") : functions.codeOf(sender, entity);
    return PooledStatements.<String>asScala(code.toCompletableFuture())
        .flatMap(
            name ->
                breaker.run(
                    () -> StoringService.runAs(actor, () -> save(actor, metadata, snapshot, name))),
            conversions);
  }

  /** Runs a step that calls a serializer, which must not block a database thread or an entity. */
  private <T> Future<T> convert(Supplier<Future<T>> step) {
    return Future.unit().flatMap(unit -> step.get(), conversions);
  }

  private Future<BoxedUnit> save(
      ActorPath actor, SnapshotMetadata metadata, Object snapshot, String code) {
    // Pekko only logs a failed snapshot and does not report it to any caller, so the exception
    // message must explain the fix.
    if (Try.apply(() -> serialization.findSerializerFor(snapshot)).isFailure()) {
      return Futures.failed(
          new NotSerializableException(
              "Failed to store a snapshot of type "
                  + snapshot.getClass().getName()
                  + ". Add this type to Placement.keyed(...).storing(...)"));
    }
    EntityFunctions<?> entity = functions.find(actor, metadata.persistenceId());
    if (entity == null || !entity.stateType().isInstance(snapshot)) {
      return super.saveAsync(metadata, snapshot);
    }
    return super.saveAsync(FoldSnapshots.mark(metadata, entity, code), snapshot)
        .flatMap(
            saved ->
                PooledStatements.asScala(
                    statements
                        .run(connection -> folds.deleteEarlier(connection, metadata))
                        .thenApply(deleted -> saved)),
            ec())
        .map(
            saved -> {
              if (!code.isEmpty()) {
                functions.onSnapshot(
                    actor, entity, metadata.persistenceId(), metadata.sequenceNr());
              }
              return saved;
            },
            ec());
  }
}
