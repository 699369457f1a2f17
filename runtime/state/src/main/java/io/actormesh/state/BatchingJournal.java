package io.actormesh.state;

import static scala.jdk.javaapi.CollectionConverters.asJava;

import com.typesafe.config.Config;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.EventOrigins;
import io.actormesh.runtime.state.StoringService;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * A variant of the JDBC plugin's journal that batches writes. It stores the same rows as the
 * plugin, with two additional guarantees:
 *
 * <ul>
 *   <li>A write must continue from the highest stored sequence number. The primary key alone would
 *       not detect that the database has lost an actor's events in a failover or restore.
 *   <li>A rejected write fails only the actor that issued it, and does not open the circuit
 *       breaker.
 * </ul>
 */
abstract class BatchingJournal extends JdbcAsyncWriteJournal {

  private static final Logger LOG = LoggerFactory.getLogger(BatchingJournal.class);

  /**
   * An event to insert.
   *
   * @param expectedHighest the highest sequence number that the journal must contain for the actor
   *     before the write that includes this event
   * @param extraRows the rows of other tables that commit with this event
   */
  record Insert(JournalRow row, long expectedHighest, List<ExtraRow> extraRows) {

    Insert(JournalRow row, long expectedHighest) {
      this(row, expectedHighest, List.of());
    }

    Insert plus(List<ExtraRow> more) {
      return new Insert(
          row,
          expectedHighest,
          extraRows.isEmpty() ? more : Stream.concat(extraRows.stream(), more.stream()).toList());
    }
  }

  final Serialization serialization = SerializationExtension.get(context().system());
  final PooledStatements statements = new PooledStatements(db());
  final int pageSize;

  private final DatabaseBreaker breaker = new DatabaseBreaker(context().system().scheduler());
  private final InstantSource clock = ApplicationClock.of(context().system());
  private final IdempotencyWrites keys = IdempotencyWrites.get(context().system());
  private final EventOrigins origins = EventOrigins.of(context().system());
  private final CommitListeners listeners = CommitListeners.of(context().system());
  private final RecentCommits commits = RecentCommits.of(context().system());
  private final JournalProbes probes = JournalProbes.of(context().system());
  private final boolean usesProbes = probes.includes(self());
  private final BatchQueue<Insert> writes;
  private final EventDeletion deletion;
  private final RetentionSteps retention;
  private final EventPages pages;
  private final RecoveringActors recovering = new RecoveringActors();
  private final PacedReplays replays = new PacedReplays(context().dispatcher());

  /**
   * The in-flight writes by persistence ID. A restarted actor must not recover until the write of
   * its previous incarnation has completed.
   */
  private final Map<String, CompletableFuture<?>> writesInFlight = new ConcurrentHashMap<>();

  /**
   * The highest stored sequence number of each actor whose next write is allowed to skip sequence
   * numbers. Such a gap occurs if an actor has a snapshot but no events, or if the journal has
   * rejected an event of a classic (untyped) actor.
   */
  private final Map<String, Long> highestBeforeGap = new ConcurrentHashMap<>();

  BatchingJournal(Config section) {
    super(section);
    SqlTemplate journal =
        new SqlTemplate(
            section.getConfig("tables"),
            List.of("event_journal"),
            slickDb().profile()::quoteIdentifier);
    deletion = new EventDeletion(journal);
    retention = new RetentionSteps(journal, statements);
    pages = new EventPages(journal);
    pageSize = section.getInt("replayBatchSize");
    writes =
        new BatchQueue<>(
            rows -> statements.run(connection -> insert(connection, rows)),
            section.getInt("parallelism"),
            section.getInt("batchSize"));
  }

  /** Inserts the events atomically and returns the number of inserted events. */
  abstract int insert(Connection connection, List<Insert> events) throws SQLException;

  /** Returns an actor's highest sequence number, which Pekko requests before every replay. */
  abstract Future<Object> readHighestSequenceNr(String id, long from);

  /** Returns the first events of a replay, if they were read with the highest sequence number. */
  Optional<List<JournalRow>> takeFirstPage(Replay replay) {
    return Optional.empty();
  }

  final Future<Object> pluginReadHighestSequenceNr(String id, long from) {
    return super.asyncReadHighestSequenceNr(id, from);
  }

  @Override
  public final Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
    String id = messages.head().persistenceId();
    Long beforeGap = highestBeforeGap.remove(id);
    long expected = beforeGap == null ? messages.head().lowestSequenceNr() - 1 : beforeGap;
    EventOrigin origin = origins.take(context().sender());
    List<Insert> rows = new ArrayList<>();
    List<Try<BoxedUnit>> results = new ArrayList<>();
    for (AtomicWrite write : asJava(messages)) {
      // A serialization error is reported to Pekko as a rejection rather than a failure. Unlike a
      // failure, a rejection guarantees to the actor that the event was not stored.
      results.add(Try.apply(() -> serialize(write, origin, expected, rows)));
    }
    if (results.get(results.size() - 1).isFailure()) {
      highestBeforeGap.put(
          id, rows.isEmpty() ? expected : rows.get(rows.size() - 1).row().sequenceNumber());
    }
    Seq<Try<BoxedUnit>> accepted = CollectionConverters.asScala(results).toSeq();
    if (rows.isEmpty()) {
      return Future.successful(accepted);
    }
    return PooledStatements.<List<ExtraRow>>asScala(
            keys.extraRows(context().sender()).toCompletableFuture())
        .flatMap(
            extraRows -> {
              rows.set(0, rows.get(0).plus(extraRows));
              return reportOutcome(extraRows, breaker.run(() -> write(id, rows, accepted)));
            },
            ExecutionContext.parasitic$.MODULE$);
  }

  private static <T> Future<T> reportOutcome(List<ExtraRow> extraRows, Future<T> write) {
    if (extraRows.isEmpty()) {
      return write;
    }
    return write.transform(
        outcome -> {
          extraRows.forEach(row -> row.onOutcome().accept(outcome.isSuccess()));
          return outcome;
        },
        ExecutionContext.parasitic$.MODULE$);
  }

  private BoxedUnit serialize(
      AtomicWrite write, @Nullable EventOrigin origin, long expectedHighest, List<Insert> rows) {
    listeners.checkPrefix(context().sender().path(), write.persistenceId());
    long now = clock.millis();
    List<PersistentRepr> events = asJava(write.payload());
    List<JournalRow> stored =
        StoringService.runAs(
            context().sender().path(),
            () ->
                events.stream()
                    .map(event -> JournalRow.of(event, now, serialization).with(origin))
                    .toList());
    List<@Nullable FollowUp> followUps = new ArrayList<>();
    events.forEach(
        event ->
            followUps.add(
                event.payload() instanceof PreparedEvent prepared ? prepared.followUp() : null));
    List<ExtraRow> reminders = FollowUp.rowsOf(stored, followUps);
    for (int i = 0; i < stored.size(); i++) {
      rows.add(new Insert(stored.get(i), expectedHighest, i == 0 ? reminders : List.of()));
    }
    return BoxedUnit.UNIT;
  }

  private <T> Future<T> write(String id, List<Insert> rows, T result) {
    CompletableFuture<?> stored =
        writes
            .add(id, rows)
            .thenRun(
                () -> {
                  commits.onEvent(rows.get(rows.size() - 1).row());
                  listeners.onCommitted(id, rows, serialization);
                })
            .toCompletableFuture();
    writesInFlight.put(id, stored);
    var unused =
        stored.whenComplete(
            (done, failure) -> {
              probes.onWriteEnded(id);
              writesInFlight.remove(id, stored);
            });
    return PooledStatements.asScala(stored.thenApply(done -> result));
  }

  @Override
  public final Future<BoxedUnit> asyncDeleteMessagesTo(String id, long upTo) {
    return PooledStatements.asScala(
        retention
            .run(id, upTo, bound -> FutureConverters.asJava(deleteUpTo(id, bound)))
            .thenApply(done -> BoxedUnit.UNIT));
  }

  private Future<BoxedUnit> deleteUpTo(String id, long upTo) {
    if (!listeners.includes(id)) {
      return super.asyncDeleteMessagesTo(id, upTo);
    }
    PooledStatements.Work<BoxedUnit> delete =
        transaction -> {
          deletion.deleteUpTo(transaction, id, upTo);
          return BoxedUnit.UNIT;
        };
    return PooledStatements.asScala(
        statements.run(connection -> Connections.inTransaction(connection, delete)));
  }

  @Override
  public final Future<Object> asyncReadHighestSequenceNr(String id, long from) {
    // Pekko calls this method while it handles the actor's request, but the replay only later.
    ActorRef actor = context().sender();
    CompletableFuture<?> write = writesInFlight.get(id);
    if (usesProbes && write == null && probes.confirms(id, actor, from)) {
      highestBeforeGap.remove(id);
      return Future.successful(from);
    }
    Future<Object> highest =
        breaker.run(
            () ->
                write == null
                    ? readHighestSequenceNr(id, from)
                    : PooledStatements.asScala(write.handle((done, failure) -> id))
                        .flatMap(written -> readHighestSequenceNr(id, from), ec()));
    return highest.map(
        number -> {
          // The actor's snapshot can be ahead of the journal if events were deleted manually. The
          // actor continues from the snapshot's sequence number, so its next write must be allowed
          // to leave a gap.
          if ((Long) number < from) {
            highestBeforeGap.put(id, (Long) number);
          } else {
            highestBeforeGap.remove(id);
          }
          if ((Long) number > from) {
            recovering.put(id, actor);
          }
          return number;
        },
        ec());
  }

  @Override
  public final Future<BoxedUnit> asyncReplayMessages(
      String id, long from, long to, long max, Function1<PersistentRepr, BoxedUnit> receiver) {
    // Without a snapshot, the first replayed event may have any sequence number, because the actor
    // may have deleted earlier events.
    AtomicLong previous = new AtomicLong(from - 1);
    Function1<PersistentRepr, BoxedUnit> checked =
        event -> {
          long previousSequenceNr = previous.getAndSet(event.sequenceNr());
          if (previousSequenceNr > 0
              && event.sequenceNr() != previousSequenceNr + 1
              && event.payload() != DeletionMarker.DELETED) {
            LOG.error(
                "Events {} to {} of {} are missing from the journal, so its recovered state may be"
                    + " incorrect. Restore the events from a backup, or repair or erase the"
                    + " entity.",
                previousSequenceNr + 1,
                event.sequenceNr() - 1,
                id);
          }
          return receiver.apply(event);
        };
    Replay replay = new Replay(id, from, to, max, checked);
    ActorRef actor = recovering.take(id);
    return PooledStatements.asScala(
        takeFirstPage(replay)
            .map(CompletableFuture::completedFuture)
            .orElseGet(() -> readPage(replay))
            .thenApply(page -> replay.send(page, serialization))
            .thenCompose(
                more ->
                    more
                        ? replays.run(
                            actor,
                            () ->
                                readPage(replay)
                                    .thenApply(page -> replay.send(page, serialization)))
                        : CompletableFuture.<Void>completedFuture(null))
            .thenApply(done -> BoxedUnit.UNIT));
  }

  private CompletableFuture<List<JournalRow>> readPage(Replay replay) {
    return statements.run(connection -> pages.read(connection, replay, pageSize));
  }
}
